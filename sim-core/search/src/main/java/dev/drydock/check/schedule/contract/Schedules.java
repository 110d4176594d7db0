package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.contract.FailureText.Told;
import dev.drydock.check.schedule.contract.FirstFailures.Way;
import dev.drydock.check.schedule.guided.Coverage.Gap;
import dev.drydock.check.schedule.guided.Driver;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.ThrowSite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * The schedules of one check, in groups of every size. A size is given up at its first failure, and the others go on, so
 * that a special case of one size does not hide what is wrong in the others.
 */
final class Schedules<S, M extends Message, O extends Record> {
    /** Number of schedules of one size after which a protocol that has acknowledged no write is given up. */
    private static final int PATIENCE = 100;

    /**
     * The first failure in groups of one size.
     *
     * @param kind the law, or the story that was not played to its end
     * @param story reducing takes time, so it is asked only for the first of a kind
     */
    private record Flaw(Object kind, Supplier<Story> story) {}

    /** @param text saves the script, too */
    private record Story(Way way, Supplier<Told> text) {}

    private final Subject<S, M, O> subject;
    private final Supplier<Protocol<S, M>> protocols;
    private final List<Integer> sizes;
    private final Map<Integer, Flaw> flaws = new LinkedHashMap<>();
    private final PassedSchedules tried = new PassedSchedules();
    private final List<String> more = new ArrayList<>();

    /** @param protocols makes the protocol that each group runs, with whatever watches it */
    Schedules(Subject<S, M, O> subject, Supplier<Protocol<S, M>> protocols) {
        this.subject = subject;
        this.protocols = protocols;
        this.sizes = subject.sizes();
    }

    /**
     * Runs random schedules, most of them in the first size: in a small group, fewer events must coincide to show a mistake.
     * If no write is acknowledged in a few schedules, which can be chance, it runs more.
     *
     * @param schedules of all sizes together; each size gets at least one
     * @param events number of events in each schedule
     */
    Schedules<S, M, O> random(Odds odds, int schedules, int events) {
        int spares = odds.administer() > 0 && subject.provider().administrable() ? 1 : 0;
        int other = Math.max(1, schedules / 10);
        Consumer<Driver<S, M>> story = driver -> driver.atRandom(odds, events);
        for (int size : sizes) {
            int planned = size == sizes.getFirst() ? Math.max(1, schedules - other * (sizes.size() - 1)) : other;
            for (int seed = 1;
                    isOpen(size) && (seed <= planned || (tried.has(Gap.NO_WRITE) && seed <= PATIENCE));
                    seed++) {
                play(size, spares, seed, story).ifPresent(driver -> tried.add(size, driver.group));
            }
        }
        return this;
    }

    /** Plays a story this number of times in all, equally often in each size. */
    Schedules<S, M, O> stories(int schedules, Consumer<Driver<S, M>> story) {
        for (int seed = 0; seed < schedules; seed++) {
            int size = sizes.get(seed % sizes.size());
            if (isOpen(size)) {
                play(size, 0, seed, story).ifPresent(driver -> tried.add(size, driver.group));
            }
        }
        return this;
    }

    /**
     * Plays a further story, which the finding counts on its own.
     *
     * @param what follows the number of schedules in the finding, such as {@code with equal delays}
     * @param bySize gives the number of schedules for a size
     */
    Schedules<S, M, O> also(String what, IntUnaryOperator bySize, Consumer<Driver<S, M>> story) {
        int count = 0;
        for (int size : sizes) {
            for (int seed = 1; isOpen(size) && seed <= bySize.applyAsInt(size); seed++, count++) {
                play(size, 0, seed, story);
            }
        }
        if (count > 0) {
            more.add(CountText.grouped(count, "schedule") + " " + what);
        }
        return this;
    }

    /**
     * Runs guided schedules in a group of the first size.
     *
     * @param progress whether their fair endings must serve a write and a read
     */
    Schedules<S, M, O> guided(int schedules, boolean progress) {
        search(Strategy.guided(), sizes.getFirst(), schedules, progress);
        more.add(CountText.grouped(schedules, "guided schedule"));
        return this;
    }

    /**
     * Runs half this number of stress schedules in each of the first two sizes above one.
     *
     * @param what follows the number of schedules in the finding
     */
    Schedules<S, M, O> stress(String what, List<Strategy> strategies, int schedules) {
        List<Integer> two = sizes.stream().filter(size -> size > 1).limit(2).toList();
        int each = (schedules + 1) / 2;
        two.forEach(size -> search(strategies, size, each, false));
        if (each > 0 && !two.isEmpty()) {
            more.add(CountText.grouped((long) each * two.size(), "schedule") + " " + what);
        }
        return this;
    }

    /** Runs this number of schedules in each size in which clients fall silent, again and again. */
    Schedules<S, M, O> withLulls(int schedules) {
        sizes.forEach(size -> search(List.of(Strategy.LOSS_UNDER_LEADER), size, schedules, true));
        more.add(CountText.grouped((long) schedules * sizes.size(), "schedule") + " in which clients fall silent");
        return this;
    }

    /** Other checks cover operators and corrupt journals. */
    private void search(List<Strategy> strategies, int size, int schedules, boolean progress) {
        if (isOpen(size)) {
            Limits limits =
                    Limits.of(size).without(Fault.OPERATOR, Fault.CORRUPTION).withProgress(progress);
            new GuidedSearch<>(subject.provider(), subject.options(), limits, 1, strategies)
                    .run(schedules)
                    .ifPresent(found -> broke(size, 0, found.law(), found.violation(), found.events()));
        }
    }

    private boolean isOpen(int size) {
        return !flaws.containsKey(size);
    }

    /** Returns the driver if nothing went wrong. */
    private Optional<Driver<S, M>> play(int size, int spares, int seed, Consumer<Driver<S, M>> story) {
        Driver<S, M> driver = subject.driver(size, spares, protocols.get(), seed);
        try {
            Optional<Breach> breach = driver.run(() -> story.accept(driver));
            if (breach.isEmpty()) {
                return Optional.of(driver);
            }
            driver.thrown()
                    .ifPresentOrElse(
                            thrown -> threw(size, spares, thrown, driver.events()),
                            () -> broke(
                                    size,
                                    spares,
                                    breach.get().law(),
                                    breach.get().text(),
                                    driver.events()));
        } catch (Unmet unmet) {
            flaws.put(
                    size,
                    new Flaw(
                            story,
                            () -> new Story(
                                    Way.of(unmet), () -> new FailureText(subject, size).of(unmet, driver.events()))));
        }
        return Optional.empty();
    }

    private void threw(int size, int spares, Throwable thrown, List<Event> events) {
        String law = Reducer.lawOf(thrown);
        Supplier<Told> text = () -> reduced(size, spares, law, ThrowSite.describe(thrown), events)
                .text()
                .get();
        flaws.put(size, new Flaw(law, () -> new Story(Way.of(thrown), text)));
    }

    private void broke(int size, int spares, String law, String violation, List<Event> events) {
        flaws.put(size, new Flaw(law, () -> reduced(size, spares, law, violation, events)));
    }

    private Story reduced(int size, int spares, String law, String violation, List<Event> events) {
        Reducer.Groups groups = (members, others) -> {
            if (members == 1 && size > 1) {
                throw new IllegalArgumentException(
                        "a node that is alone often breaks the same invariant for another reason");
            }
            return subject.group(members, others, protocols.get());
        };
        try {
            Reduction reduction = new Reducer(groups, law).reduce(size, spares, events);
            return new Story(
                    Way.of(
                            reduction.failure(),
                            Advice.of(reduction.failure(), subject.given().administrable())),
                    () -> new FailureText(subject, size).of(reduction));
        } catch (IllegalArgumentException notRepeated) {
            return new Story(
                    new Way("it fails only at times,", subject.check()),
                    () -> new Told(
                            "in a group of " + size + ": " + violation
                                    + "\nThe same events did not fail a second time; start with the check Deterministic.",
                            ""));
        }
    }

    /**
     * Returns every kind of failure, or what was tried.
     *
     * @param each what a schedule consists of, such as {@code of 800 events}; empty if they differ
     */
    Finding finding(String each) {
        if (flaws.isEmpty()) {
            Finding finding = tried.finding(each);
            return finding.isKept() && !more.isEmpty() ? finding.and(String.join(", ", more)) : finding;
        }
        List<Told> stories = new ArrayList<>();
        List<String> pointers = new ArrayList<>();
        List<Object> told = new ArrayList<>();
        List<Integer> alike = new ArrayList<>();
        for (int size : sizes) {
            Flaw flaw = flaws.get(size);
            if (flaw != null && size > 1 && told.contains(flaw.kind())) {
                alike.add(size);
            } else if (flaw != null) {
                told.add(flaw.kind());
                Story story = flaw.story().get();
                subject.failures()
                        .pointer(subject.check(), story.way())
                        .ifPresentOrElse(
                                pointers::add, () -> stories.add(story.text().get()));
            }
        }
        if (stories.isEmpty()) {
            return Finding.broken(pointers.getFirst());
        }
        List<String> parts = new ArrayList<>();
        stories.forEach(story -> parts.add((parts.isEmpty() ? "" : "It also fails ")
                + story.gist()
                + (story.rest().isEmpty() ? "" : "\n" + story.rest())));
        pointers.stream().findFirst().ifPresent(first -> parts.add("In a group of another size, " + first + "."));
        List<Integer> passed = sizes.stream().filter(this::isOpen).toList();
        String summary = (alike.isEmpty() ? "" : "It fails too in " + groups(alike) + ". ")
                + (passed.isEmpty() ? "" : "Nothing was found in " + groups(passed) + ".");
        return Finding.broken(
                (String.join("\n\n", parts) + "\n\n" + summary).strip(),
                stories.getFirst().gist());
    }

    /** Returns the finding, unless it is kept although no read was answered by a protocol that serves them. */
    Finding findingWithReads(String each) {
        Finding finding = finding(each);
        return finding.isKept() && subject.style().servesReads() && tried.has(Gap.NO_READ)
                ? Finding.notChecked(
                        "no read was answered, so none could be wrong; start with the check Makes Progress")
                : finding;
    }

    private static String groups(List<Integer> sizes) {
        List<String> words = sizes.stream().sorted().map(String::valueOf).toList();
        return (words.size() == 1 ? "a group of " : "groups of ") + ListText.of(words, "and");
    }
}
