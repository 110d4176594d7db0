package dev.drydock.check.transaction;

import static dev.drydock.check.transaction.Versions.NOTHING;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Anomaly;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a cycle, or several of which every order of versions has one. */
final class CycleStories {
    private static final int MOST_OTHER_CASES = 7;

    private final VersionOrder order;
    private final Writes writes;
    private final TransactionHistory history;
    private final Story story;

    /** The versions that some read of a list has; null until it is needed. */
    private BitSet inSomeRead;

    private CycleStories(VersionOrder order, IntFunction<String> names) {
        this.order = order;
        writes = order.reads.writes;
        history = writes.history;
        story = new Story(writes, names);
    }

    /** Explains a cycle that rests on no guess, and was found in the graph of this level. */
    static Anomaly tell(VersionOrder order, Cycle cycle, IsolationLevel level, IntFunction<String> names) {
        CycleStories teller = new CycleStories(order, names);
        teller.introduce(cycle);
        teller.draw(cycle);
        if (level == IsolationLevel.READ_UNCOMMITTED) {
            return teller.story.finish(cycle.name(), cycle.code(cycle.order()), level);
        }
        // A cycle of writes that takes reads to be of committed data is not one that read uncommitted forbids.
        boolean ofWrites = cycle.code(cycle.order()).equals("G0");
        String name = ofWrites ? "circular information flow" : cycle.name();
        if (cycle.count(Dependency.Kind.READ_WRITE) == 0
                && cycle.links().stream().anyMatch(teller::endsUnread)) {
            name = "missing append";
        }
        return ofWrites
                ? teller.story.finish(name, "G1c", IsolationLevel.READ_COMMITTED)
                : teller.story.finish(name, cycle.code(cycle.order()), weakestAgainst(List.of(cycle)));
    }

    /** Explains the cases of a search. The mildest gives the name, since the history proves nothing worse. */
    static Anomaly tell(VersionOrder order, List<Cycle> found, IntFunction<String> names) {
        CycleStories teller = new CycleStories(order, names);
        List<Cycle> cases = found.stream()
                .map(teller::withMissedWrite)
                .sorted(Comparator.comparing(Cycle::isolation)
                        .thenComparing(Cycle::order)
                        .thenComparingInt(cycle -> cycle.count(Dependency.Kind.READ_WRITE))
                        .thenComparing(cycle -> cycle.count(Dependency.Kind.WRITE_READ) > 0)
                        .thenComparingInt(cycle -> -cycle.links().size())
                        .reversed())
                .toList();
        Cycle mildest = cases.getFirst();
        teller.introduce(mildest);
        teller.tellCases(cases);
        IsolationLevel level = weakestAgainst(cases);
        return teller.story.finish(
                mildest.name(),
                mildest.code(level.order()),
                level == IsolationLevel.READ_COMMITTED ? IsolationLevel.SNAPSHOT_ISOLATION : level);
    }

    private static IsolationLevel weakestAgainst(List<Cycle> cycles) {
        return Arrays.stream(IsolationLevel.values())
                .filter(level -> level != IsolationLevel.REPEATABLE_READ)
                .filter(level -> cycles.stream()
                        .allMatch(cycle -> level.isolation().compareTo(cycle.isolation()) >= 0
                                && level.order().compareTo(cycle.order()) >= 0))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns a cycle that has an anti-dependency if it can. Only lost updates keep a run together, so a cycle through the
     * end of one does not contradict read committed, and must not have the name of one that does.
     */
    private Cycle withMissedWrite(Cycle cycle) {
        List<Cycle.Link> links = new ArrayList<>(cycle.links());
        for (int i = 0; i < links.size() && cycle.count(Dependency.Kind.READ_WRITE) == 0; i++) {
            Cycle.Link link = links.get(i);
            if (link.guess() != null && isLong(link.guess().first())) {
                int read = history.firstStep(link.from());
                while (history.key(read) != link.key()) {
                    read++;
                }
                links.set(
                        i,
                        new Cycle.Link(
                                link.from(), link.to(), Dependency.Kind.READ_WRITE, link.key(), read, link.guess()));
                return new Cycle(links);
            }
        }
        return cycle;
    }

    private boolean isLong(int run) {
        return order.head(run) != order.tail(run);
    }

    private void introduce(Cycle cycle) {
        cycle.links().forEach(link -> story.label(link.from()));
    }

    private void tellCases(List<Cycle> cases) {
        story.say("The history does not show the order of some writes, but every order gives a cycle. There are "
                + CountText.grouped(cases.size(), "case") + ".");
        int told = Math.min(cases.size(), 1 + MOST_OTHER_CASES);
        BitSet explained = new BitSet();
        for (int i = 0; i < told; i++) {
            Cycle cycle = cases.get(i);
            story.markCase();
            story.say("Case " + (i + 1) + ": suppose that " + supposed(cycle) + ".");
            for (Cycle.Link link : cycle.links()) {
                if (needsWholeRun(link) && !explained.get(link.guess().first())) {
                    int run = link.guess().first();
                    explained.set(run);
                    story.say("No other write comes between " + version(order.head(run)) + " and "
                            + version(order.tail(run))
                            + ": each transaction on the way read the value that it replaced, so"
                            + " that would be a lost update.");
                }
            }
            if (i == 0) {
                draw(cycle);
            } else {
                cycle.links().forEach(link -> story.say(clause(link).text + "."));
                conclude(cycle);
            }
        }
        story.markCase();
        if (told < cases.size()) {
            story.say("The remaining orders take " + CountText.grouped(cases.size() - told, "more case") + ".");
        }
    }

    /** Returns true if a link starts at a later version of a run than the one that its case speaks of. */
    private boolean needsWholeRun(Cycle.Link link) {
        return link.guess() != null
                && isLong(link.guess().first())
                && (link.is(Dependency.Kind.WRITE_WRITE)
                        || history.value(link.read()) != order.head(link.guess().first()));
    }

    /** Returns true if a link leads to an append that no read shows. */
    private boolean endsUnread(Cycle.Link link) {
        if (link.timed() || link.guess() != null || link.is(Dependency.Kind.WRITE_READ) || !writes.isList(link.key())) {
            return false;
        }
        if (inSomeRead == null) {
            inSomeRead = new BitSet();
            for (int list = 0; list < history.versions.listCount(); list++) {
                inSomeRead.set(history.versions.last(list));
            }
        }
        int version = link.is(Dependency.Kind.WRITE_WRITE) ? overwrite(link).later : lastVersion(link.to(), link.key());
        return !inSomeRead.get(version);
    }

    private static Stream<Cycle.Guess> guesses(Cycle cycle) {
        return cycle.links().stream().map(Cycle.Link::guess).filter(guess -> guess != null);
    }

    private String supposed(Cycle cycle) {
        return guesses(cycle)
                .distinct()
                .map(guess ->
                        story.wrote(order.head(guess.first())) + " before " + story.wrote(order.head(guess.second())))
                .collect(Collectors.joining(", and "));
    }

    private String version(int version) {
        return story.writer(version) + "'s " + Words.key(history, history.versions.keyOf(version)) + " = "
                + story.value(version);
    }

    private void draw(Cycle cycle) {
        for (Cycle.Link link : cycle.links()) {
            Clause clause = clause(link);
            if (link.timed()) {
                story.edgeInTime(link.from(), link.to(), link.kind(), clause.text + ".");
            } else {
                story.edge(clause.fromStep, clause.toStep, link.kind(), link.guess() != null, clause.text + ".");
            }
        }
        conclude(cycle);
    }

    private void conclude(Cycle cycle) {
        String first = story.label(cycle.links().getFirst().from());
        story.say("So " + first + " comes before "
                + cycle.links().stream()
                        .map(link -> story.label(link.to()))
                        .collect(Collectors.joining(", which comes before "))
                + ": a cycle.");
        // An append that a concurrent read misses is no sign of a loss.
        boolean stale = cycle.order() != IsolationLevel.Order.NONE && cycle.count(Dependency.Kind.READ_WRITE) == 1;
        for (Cycle.Link link : cycle.links()) {
            if (history.outcome(link.from()) == Outcome.INFO) {
                story.say("The client of " + story.label(link.from())
                        + " did not learn the outcome, but a committed transaction read one of its writes.");
            }
            if ((stale || link.is(Dependency.Kind.WRITE_WRITE)) && endsUnread(link)) {
                story.say(story.label(link.to()) + " committed, but no read shows its "
                        + story.value(lastVersion(link.to(), link.key())) + " in " + Words.key(history, link.key())
                        + ": that append may be lost.");
            }
        }
    }

    /** The words for a link, and the steps at its ends. */
    private record Clause(int fromStep, int toStep, String text) {}

    private Clause clause(Cycle.Link link) {
        String from = story.label(link.from());
        String to = story.label(link.to());
        return switch (link.kind()) {
            case SESSION -> new Clause(-1, -1, from + " ended before the same client began " + to);
            case REAL_TIME -> new Clause(-1, -1, from + " ended before " + to + " began");
            case WRITE_READ -> seen(link);
            case READ_WRITE -> missed(link);
            case WRITE_WRITE -> overwritten(link);
        };
    }

    private int lastVersion(int transaction, int key) {
        return history.value(writes.lastWrite(transaction, key));
    }

    private Clause seen(Cycle.Link link) {
        int version = lastVersion(link.from(), link.key());
        String text = writes.isList(link.key())
                ? ", with the " + story.value(version) + " that " + story.writer(version) + " appended"
                : ", which " + story.writer(version) + " wrote";
        return new Clause(writes.step(version), link.read(), story.read(link.read(), version) + text);
    }

    private Clause missed(Cycle.Link link) {
        int version = lastVersion(link.to(), link.key());
        String writer = story.writer(version);
        String value = story.value(version);
        String text;
        if (writes.isList(link.key())) {
            text = ", without the " + value + " that " + writer + " appended";
        } else if (history.value(link.read()) == NOTHING) {
            text = ", without the " + value + " that " + writer + " wrote";
        } else if (link.guess() == null) {
            text = ", which " + writer + " also read, and replaced with " + value;
        } else {
            text = ", which in this case is older than " + writer + "'s " + value;
        }
        return new Clause(link.read(), writes.step(version), story.read(link.read()) + text);
    }

    /** The versions at the ends of a ww link, and whether its read has the later one. */
    private record Overwrite(int earlier, int later, boolean shown) {}

    private Overwrite overwrite(Cycle.Link link) {
        int[] elements = history.versions.elements(history.value(link.read()));
        int place = 0;
        while (writes.writer(elements[place]) != link.from()) {
            place++;
        }
        int earlier = elements[place];
        while (place < elements.length && writes.writer(elements[place]) != link.to()) {
            place++;
        }
        boolean shown = place < elements.length;
        return new Overwrite(earlier, shown ? elements[place] : lastVersion(link.to(), link.key()), shown);
    }

    private Clause overwritten(Cycle.Link link) {
        if (link.guess() != null) {
            int earlier = lastVersion(link.from(), link.key());
            int later = lastVersion(link.to(), link.key());
            return new Clause(
                    writes.step(earlier),
                    writes.step(later),
                    "In this case " + story.wrote(earlier) + " before " + story.wrote(later));
        }
        Overwrite ends = overwrite(link);
        String read = story.read(link.read(), ends.earlier, ends.later);
        return new Clause(
                writes.step(ends.earlier),
                writes.step(ends.later),
                ends.shown
                        ? story.wrote(ends.earlier) + " before " + story.wrote(ends.later) + ", since " + read
                        : read + ", with " + story.writer(ends.earlier) + "'s " + story.value(ends.earlier)
                                + " but without the " + story.value(ends.later) + " that " + story.writer(ends.later)
                                + " appended, which could then only come later");
    }
}
