package dev.drydock.bench.search;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.running.StaleReadsCheck;
import dev.drydock.check.schedule.contract.OptionSpace;
import dev.drydock.check.schedule.contract.OptionWords;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.Checks;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs protocols with options and group sizes that each seed draws anew: one trial with random faults, or one search of random
 * schedules. It prints each failure with the scenario or the command that repeats it, and ends with status 1 if there is one.
 *
 * <p>The arguments are {@code trials} or {@code schedules}, the first and the last seed, and optionally names of protocols.
 */
public final class RandomOptions<S, M extends Message, O extends Record> {
    /** The built-in consensus protocols. */
    static final List<String> PROTOCOLS = List.of("raft", "multi-paxos", "synod", "fast-paxos", "epaxos");

    private static final Protocols BUILT_IN = Protocols.builtIn();
    private static final int SCHEDULES = 200;
    private static final int SPARES = 2;

    private final ProtocolProvider<S, M, O> provider;
    private final OptionSpace<O> space;

    RandomOptions(ProtocolProvider<S, M, O> provider) {
        this.provider = provider;
        this.space = new OptionSpace<>(provider);
    }

    static RandomOptions<?, ?, ?> of(String protocol) {
        return new RandomOptions<>(BUILT_IN.byName().get(protocol));
    }

    /** Prints a line for each protocol. */
    public static void main(String[] arguments) {
        if (arguments.length < 3 || !List.of("trials", "schedules").contains(arguments[0])) {
            System.err.println("usage: RandomOptions trials|schedules FIRST_SEED LAST_SEED [PROTOCOL ...]");
            System.exit(2);
        }
        int first = Integer.parseInt(arguments[1]);
        int last = Integer.parseInt(arguments[2]);
        boolean failed = false;
        for (String protocol : arguments.length > 3 ? List.of(arguments).subList(3, arguments.length) : PROTOCOLS) {
            RandomOptions<?, ?, ?> runs = of(protocol);
            List<String> failures =
                    arguments[0].equals("trials") ? runs.failedTrials(first, last) : runs.failedSearches(first, last);
            failures.forEach(System.out::println);
            int pairs = runs.space.validPairs().size();
            System.out.printf(
                    Locale.ROOT,
                    "%s: %,d of %,d seeds failed; they had %,d of %,d valid pairs%n",
                    protocol,
                    failures.size(),
                    last - first + 1,
                    pairs - runs.missingPairs(first, last).size(),
                    pairs);
            failed |= !failures.isEmpty();
        }
        System.exit(failed ? 1 : 0);
    }

    /** Returns the valid pairs of values that none of these seeds draws. */
    Set<OptionSpace.Pair> missingPairs(int first, int last) {
        Set<OptionSpace.Pair> missing = new LinkedHashSet<>(space.validPairs());
        for (int seed = first; seed <= last && !missing.isEmpty(); seed++) {
            space.pairsOf(space.draw(seed)).forEach(missing::remove);
        }
        return missing;
    }

    /** Returns the checks that did not hold in a trial, each with its scenario. */
    List<String> failedTrials(int first, int last) {
        return failures(first, last, this::trial);
    }

    /** Returns what random schedules broke, each with its command. */
    List<String> failedSearches(int first, int last) {
        return failures(first, last, this::search);
    }

    private static List<String> failures(int first, int last, IntFunction<Optional<String>> run) {
        return IntStream.rangeClosed(first, last)
                .parallel()
                .mapToObj(run)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> search(int seed) {
        OptionSpace.Drawn<O> drawn = space.draw(seed);
        int spares = provider.administrable() ? seed % (SPARES + 1) : 0;
        Limits limits = Limits.of(drawn.members()).withSpares(spares).withProgress(true);
        return new GuidedSearch<>(provider, drawn.options(), limits, seed)
                .run(SCHEDULES)
                .map(failure -> "# " + failure.how() + "\ndrydock explore " + provider.name() + " "
                        + String.join(" ", words(drawn.options()))
                                .replace("\"", "'\"'")
                                .replace("\\", "\\\\") + " --random --members " + drawn.members() + " --spares "
                        + spares + " --seed " + seed + "\n");
    }

    /** A group with tiny windows may need longer to work off the faults, so a trial without progress is given more time. */
    private Optional<String> trial(int seed) {
        String scenario = scenario(seed, 12);
        try {
            List<Verdict> failed = failedChecks(scenario);
            if (!failed.isEmpty()
                    && failed.stream().allMatch(verdict -> verdict.name().equals(Checks.PROGRESS))) {
                scenario = scenario(seed, 60);
                failed = owesProgress(seed) ? failedChecks(scenario) : List.of();
            }
            String problems = failed.stream()
                    .map(verdict -> "# " + verdict.name() + ": " + verdict.detail() + "\n")
                    .collect(Collectors.joining());
            return failed.isEmpty() ? Optional.empty() : Optional.of(problems + scenario);
        } catch (RuntimeException thrown) {
            return Optional.of("# " + thrown + "\n" + scenario);
        }
    }

    /** With neither pre-vote nor check-quorum, a removed node can depose every leader (Raft dissertation §4.2.3). */
    private boolean owesProgress(int seed) {
        OptionSpace.Drawn<O> drawn = space.draw(seed);
        Tuning cures = provider.tuning(drawn.options());
        return !hasOperator(seed, drawn.members())
                || cures.preVote().isEmpty()
                || cures.stepDown().isEmpty();
    }

    /** Options may name n3, so the smallest groups always have spares. */
    private boolean hasOperator(int seed, int members) {
        return provider.administrable() && (seed % 2 == 0 || members < 3);
    }

    private static List<Verdict> failedChecks(String text) {
        Scenario scenario = new ScenarioLoader(BUILT_IN)
                .load(new ScenarioText("options.yaml", text), List.of())
                .scenario();
        TrialSpec spec = scenario.trial(BUILT_IN);
        TrialOutcome outcome = Trials.run(spec, TrialSeeds.of(scenario.seed(), 1), 1);
        Verdict history = spec.readsMayBeStale()
                ? StaleReadsCheck.of(outcome.history(), 0).verdict()
                : HistoryChecks.linearizable(outcome.history());
        return Stream.concat(outcome.record().verdicts().stream(), Stream.of(history))
                .filter(verdict -> verdict.status() != Verdict.Status.HELD)
                .toList();
    }

    private String scenario(int seed, int seconds) {
        OptionSpace.Drawn<O> drawn = space.draw(seed);
        int members = drawn.members();
        boolean changes = hasOperator(seed, members);
        String group = "protocol: " + provider.name() + ", count: " + (changes ? members + SPARES : members)
                + (changes
                        ? ", spares: "
                                + IntStream.rangeClosed(members + 1, members + SPARES)
                                        .mapToObj(NodeId::new)
                                        .toList()
                        : "")
                + ", learners: " + provider.learners(drawn.options());
        String options = String.join(", ", words(provider.withLearners(drawn.options(), List.of())))
                .replace("=", ": ");
        return """
                scenario: Is %s safe with these options?
                seed: %d
                duration: %ds
                network: { latency: 1ms..3ms, ordered: false }
                nodes:
                  group: { %s }
                  %s: { %s }
                  disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
                  clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
                workload:
                  arrivals: { poisson: 30/s }
                  operations: { read: 40%%, write: 40%%, cas: 20%% }
                  keys: { uniform: 5 }
                  timeout: 300ms
                  giveUp: 1s
                faults:
                  - { random: [%s], every: { exponential: 400ms }, lasting: 20ms..1500ms, from: 500ms, until: 8s }
                %smeasure: { trials: 1 }
                """.formatted(
                        provider.name(),
                        seed,
                        seconds,
                        group,
                        provider.name(),
                        options,
                        faults(drawn),
                        changes
                                ? "operator:\n  - { random: [add, remove, replace, transfer], every: { exponential: 800ms }, from: 500ms, until: 8s, keep: 1, giveUp: 2s }\n"
                                : "");
    }

    /** Leaves out only what the protocol does not claim to survive. */
    private String faults(OptionSpace.Drawn<O> drawn) {
        NodeId node = new NodeId(1);
        List<NodeId> members =
                IntStream.rangeClosed(1, drawn.members()).mapToObj(NodeId::new).toList();
        RecordedEffects<M> effects = new RecordedEffects<>();
        provider.create(drawn.options()).start(new Start(node, members, List.of(), Start.Condition.CORRUPT), effects);
        boolean haltsIfCorrupt = effects.take().stream().anyMatch(Effect.Halt.class::isInstance);
        boolean trustsClocks = new GuidedSearch<>(provider, drawn.options(), Limits.of(drawn.members()), 1)
                .limits()
                .faults()
                .contains(Fault.CLOCK_JUMP);
        return "crash, torn, partition, oneWay, topology, pause, slowDisk, fullDisk, loss, duplicate, reorder"
                + (haltsIfCorrupt ? "" : ", corrupt") + (trustsClocks ? "" : ", clock");
    }

    private List<String> words(O options) {
        return OptionWords.changed(provider.defaults(), options);
    }
}
