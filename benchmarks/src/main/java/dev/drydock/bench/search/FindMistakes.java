package dev.drydock.bench.search;

import dev.drydock.check.explore.Explorer;
import dev.drydock.check.explore.StoryBounds;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Prints a table of strategies against mistakes that break safety. A cell has the number of seeds that find the mistake, and
 * the steps of all seeds divided by that number. Steps are counted, not timed, so they are the same on every machine.
 *
 * <p>An argument is the folder with the scripts of the seeded mistakes, of which only the group is used. Or it names a class
 * that supplies a map of faulty providers by name; each gets three members and five. The system properties {@code seeds} and
 * {@code steps} set the budget, and {@code rows} and {@code columns} select by regular expressions.
 */
public final class FindMistakes<S, M extends Message, O extends Record> {
    private static final int SEEDS = Integer.getInteger("seeds", 20);
    private static final long STEPS = Long.getLong("steps", 200_000);
    private static final int EVENTS = 800;
    private static final List<String> COLUMNS = Stream.concat(
                    Stream.of(Strategy.values()).map(Strategy::word),
                    Stream.of("guided", "stress", "plain", "exhaustive"))
            .filter(selected("columns"))
            .toList();

    private final ProtocolSpec<S, M, O> spec;
    private final Limits limits;

    /** The steps of the present cell. */
    private long spent;

    private FindMistakes(ProtocolSpec<S, M, O> spec, Limits limits) {
        this.spec = spec;
        this.limits = limits;
    }

    /** Prints each row as soon as it is known. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        System.out.println("| mistake | " + String.join(" | ", COLUMNS) + " |\n|---|" + "---:|".repeat(COLUMNS.size()));
        for (String source : arguments) {
            if (Files.isDirectory(Path.of(source))) {
                printSeeded(source);
            } else {
                Supplier<?> faulty = Class.forName(source)
                        .asSubclass(Supplier.class)
                        .getConstructor()
                        .newInstance();
                ((Map<?, ?>) faulty.get())
                        .forEach((name, provider) -> printSizes(name, (ProtocolProvider<?, ?, ?>) provider));
            }
        }
    }

    private static Predicate<String> selected(String property) {
        return Pattern.compile(System.getProperty(property, "")).asPredicate();
    }

    private static <S, M extends Message, O extends Record> void printSizes(
            Object name, ProtocolProvider<S, M, O> provider) {
        for (int members : List.of(3, 5)) {
            new FindMistakes<>(
                            new ProtocolSpec<>(provider, provider.defaults()),
                            Limits.of(members).without(Fault.CORRUPTION))
                    .print(name + ", " + members + " members");
        }
    }

    private static void printSeeded(String folder) throws IOException {
        for (var provider : Protocols.builtIn().byName().values()) {
            for (var mistake : provider.mistakes()) {
                if (mistake.breaks().equals(SeededMistake.PROGRESS)) {
                    continue;
                }
                String script = Files.readString(Path.of(folder, provider.name(), mistake.name() + ".txt"))
                        .replace("snapshotEvery=2", "snapshotEvery=1");
                String group = script.lines()
                        .filter(line -> line.startsWith("$ group"))
                        .findFirst()
                        .orElseThrow();
                List<String> words = List.of(group.split(" "));
                Limits limits = Limits.of(Integer.parseInt(words.get(2))).withSpares((int)
                        script.lines().filter("$ spare"::equals).count());
                var spec = GroupOptions.read(provider, limits.members(), words.subList(3, words.size()));
                new FindMistakes<>(spec, limits).print(provider.name() + " " + mistake.name());
            }
        }
    }

    private void print(String name) {
        if (selected("rows").test(name)) {
            System.out.println("| " + name + " | "
                    + String.join(" | ", COLUMNS.stream().map(this::cell).toList()) + " |");
        }
    }

    private String cell(String column) {
        return switch (column) {
            case "guided" -> cell(seed -> finds(Strategy.guided(), seed));
            case "stress" -> cell(seed -> finds(Strategy.stress(), seed));
            case "plain" -> readsClocks() ? "n/a" : plain();
            case "exhaustive" -> readsClocks() ? "n/a" : exhaustive();
            default ->
                cell(seed -> finds(
                        Stream.of(Strategy.values())
                                .filter(each -> each.word().equals(column))
                                .toList(),
                        seed));
        };
    }

    private String cell(LongPredicate finds) {
        spent = 0;
        long found = LongStream.rangeClosed(1, SEEDS).filter(finds).count();
        return found == 0 ? "–" : found + ": " + spent / found;
    }

    /** If so, methods whose timers fire at any time can fail the correct protocol too. */
    private boolean readsClocks() {
        return search(Strategy.guided(), 1).limits().faults().contains(Fault.CLOCK_JUMP);
    }

    private GuidedSearch<S, M, O> search(List<Strategy> strategies, long seed) {
        return new GuidedSearch<>(spec.provider(), spec.options(), limits, seed, strategies);
    }

    private boolean finds(List<Strategy> strategies, long seed) {
        GuidedSearch<S, M, O> search = search(strategies, seed);
        // Stress schedules do not learn from each other, so they need no full rounds.
        boolean found = failure(search, strategies.getFirst().isStress() ? 1 : Long.MAX_VALUE)
                .isPresent();
        spent += search.steps();
        return found;
    }

    private Optional<Failure> failure(GuidedSearch<S, M, O> search, long schedulesAtOnce) {
        Optional<Failure> found = Optional.empty();
        while (found.isEmpty() && search.steps() < STEPS) {
            found = search.run(
                    schedulesAtOnce, tried -> search.steps() >= STEPS, tasks -> tasks.forEach(Runnable::run));
        }
        return found;
    }

    private String plain() {
        GuidedSearch<S, M, O> groups = search(Strategy.guided(), 1);
        Odds odds = new ProtocolContract<>(spec.provider())
                .withOptions(spec.options())
                .odds()
                .withAdministration(spec.provider().administrable() ? 10 : 0);
        return cell(seed -> {
            boolean found = false;
            for (long end = spent + STEPS; spent < end && !found; ) {
                Group<S, M> group = groups.group(limits.members(), limits.spares());
                RandomSchedule schedule = new RandomSchedule(group, odds, spent);
                try {
                    schedule.run(EVENTS);
                    found = !group.isSound();
                } catch (RuntimeException ofProtocol) {
                    found = true;
                }
                spent += schedule.actions().size();
            }
            return found;
        });
    }

    /** Searches about as many states as the others get steps, within the bounds of the guided counterexample. */
    private String exhaustive() {
        GuidedSearch<S, M, O> search = search(Strategy.guided(), 1);
        return failure(search, Long.MAX_VALUE)
                .map(found ->
                        new Reducer(search::group, found.law()).reduce(found.members(), found.spares(), found.events()))
                .flatMap(reduced -> StoryBounds.of(reduced.failure(), SearchBounds.DEFAULTS))
                .map(bounds -> Explorer.of(spec.provider(), spec.options())
                        .with(bounds.with(Switch.PROGRESS, false))
                        .withThreads(1)
                        .run(progress -> progress.states() < STEPS))
                .map(result ->
                        result.violations().isEmpty() ? "–" : result.progress().states() + " states")
                .orElse("n/a");
    }
}
