package dev.drydock.scenario.cure;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Cures;
import dev.drydock.record.ProxyLines;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Precision;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.proxy.ProxyChanges;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.SlicedRunner;
import dev.drydock.scenario.run.SlicedTrial;
import dev.drydock.scenario.run.TooLittleMemory;
import dev.drydock.scenario.run.TrialException;
import dev.drydock.scenario.text.Setting;
import java.io.Serial;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Simulates the failed variant with further settings, and charges the budget for it.
 *
 * <p>The search is plain sequential code, but a host without threads needs it in slices. So the end of a slice {@linkplain
 * Halt halts} the search, which later starts again from its beginning. It then gets the same results at the same cost, without
 * simulating them, until it is where it was.
 */
final class Reruns {
    /** Reading a scenario takes about as long as this many events. So does setting up and judging a trial. */
    private static final long OVERHEAD = 4_000;

    /** A rerun is given up when it has cost this many times as much as the failed variant would. */
    private static final int EXPLOSION = 8;

    /** Number of runners that are kept for further trials. */
    private static final int KEPT = 4;

    private final Failure failure;
    private final PointRuns runs;
    private final Protocols protocols;
    private final Variant original;
    private final VariantKeys keys;
    private final List<String> selection;
    private final List<ChangedWorld> worlds;
    private final long costOfTrial;
    private final long budget;
    private final Map<Order, Result> results = new HashMap<>();
    private final Map<List<String>, SlicedRunner> runners = new LinkedHashMap<>();
    private final Set<List<String>> simulated = new HashSet<>();
    private final Map<List<String>, ProxyChanges.Applied> applied = new HashMap<>();
    private final Set<Order> charged = new HashSet<>();
    private BooleanSupplier sliceIsOver = () -> false;
    private long spent;

    /** Null between two reruns. */
    private Job job;

    private record Order(List<String> set, int trials) {}

    private record Result(Optional<Rerun> rerun, long cost) {}

    /** @param start what had been spent before it */
    private record Job(Order order, long start, long limit) {}

    /** Leaves the search, because the slice is over or the budget is used up. */
    static final class Halt extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;
    }

    Reruns(ScenarioRun run, Failure failure, List<String> selection, CureBudget budget) {
        this.failure = failure;
        this.runs = new PointRuns(run);
        this.protocols = run.protocols();
        this.original = run.loaded().variants().get(failure.index());
        this.keys = failure.keys(run);
        this.selection = selection;
        // A command with its own goal has invented the load and the times.
        this.worlds = failure.goal().isPresent()
                ? List.of()
                : ChangedWorld.of(keys, original.scenario().durationNanos());
        this.costOfTrial = failure.eventsOfTrial() + OVERHEAD;
        this.budget = budget.eventsFor(costOfTrial * failure.trials());
    }

    /** Finishes the rerun that was halted, and prepares for the search to start again. */
    void resume(BooleanSupplier isOver) {
        sliceIsOver = isOver;
        if (job != null) {
            finish();
        }
        charged.clear();
        spent = 0;
    }

    /** Returns the result of the first trials; empty if the scenario is invalid with the settings, or explodes. */
    Optional<Rerun> of(List<String> set, int trials) {
        return of(new Order(set, trials), trials);
    }

    /** Returns the result of one trial that lasts several times as long, if the scenario allows that; empty if it explodes. */
    Optional<Rerun> longer(List<String> set, int times) {
        List<String> all = new ArrayList<>(set);
        all.add("duration="
                + Quantity.DURATION.print(times * original.scenario().durationNanos()));
        Optional<Rerun> result = of(new Order(all, 1), times);
        return wasSimulated(all) ? result : of(set, 1);
    }

    /** Tells a rerun that exploded from one that was invalid. */
    boolean wasSimulated(List<String> set) {
        return simulated.contains(set);
    }

    VariantKeys keys() {
        return keys;
    }

    List<ChangedWorld> worlds() {
        return worlds;
    }

    private Optional<Rerun> of(Order order, int lengths) {
        boolean isNew = charged.add(order);
        if (!results.containsKey(order)) {
            int pilots = original.scenario().measure().warmupNanos().isPresent() ? 0 : SlicedRunner.PILOT_TRIALS;
            job = new Job(order, spent, EXPLOSION * costOfTrial * lengths * (order.trials() + pilots) / order.trials());
            finish();
        } else if (isNew) {
            spent += results.get(order).cost();
        }
        return results.get(order).rerun();
    }

    private void finish() {
        Optional<Rerun> rerun;
        try {
            rerun = simulate();
        } catch (InputException | TooLittleMemory | TrialException impossible) {
            if (job.order().set().isEmpty() && job.order().trials() <= failure.trials()) {
                throw impossible;
            }
            rerun = Optional.empty();
        }
        if (rerun.isEmpty()) {
            drop(job.order().set());
        }
        results.put(job.order(), new Result(rerun, spent - job.start()));
        job = null;
    }

    private Optional<Rerun> simulate() {
        if (spent == job.start() && !prepare(job.order())) {
            return Optional.empty();
        }
        SlicedRunner runner = runners.get(job.order().set());
        while (spent - job.start() < job.limit()) {
            charge(SlicedTrial.EVENTS);
            if (!runner.advance(() -> true)) {
                return Optional.of(Rerun.of(runner, failure));
            }
            if (sliceIsOver.getAsBoolean()) {
                throw new Halt();
            }
        }
        return Optional.empty();
    }

    /** Plans the trials that are missing; returns false if the settings make a sweep, or the real system would refuse them. */
    private boolean prepare(Order order) {
        SlicedRunner runner = runners.remove(order.set());
        if (runner != null && runner.trials() < order.trials()) {
            runner.extend(order.trials());
        } else {
            charge(OVERHEAD);
            if (!applied(order.set()).possible()) {
                return false;
            }
            List<Variant> variants = runs.load(settings(order.set())).variants();
            if (variants.size() > 1
                    || !original.refused().containsAll(variants.getFirst().refused())) {
                return false;
            }
            runner = new SlicedRunner(List.of(withoutPrecision(variants.getFirst())), protocols, order.trials());
            runner.skipCauses();
        }
        if (runners.size() == KEPT) {
            drop(runners.keySet().iterator().next());
        }
        runners.put(order.set(), runner);
        charge(OVERHEAD * (order.trials() - runner.done()));
        simulated.add(order.set());
        return true;
    }

    private static Variant withoutPrecision(Variant variant) {
        Measuring old = variant.scenario().measure();
        Measuring fixed = new Measuring(
                old.warmupNanos(),
                old.trials(),
                old.intervalNanos(),
                old.confidence(),
                old.untilLeader(),
                Precision.NONE,
                old.start());
        return new Variant(variant.settings(), variant.scenario().measured(fixed));
    }

    private void charge(long events) {
        spent = Math.min(budget, spent + events);
        if (isUsedUp()) {
            throw new Halt();
        }
    }

    private void drop(List<String> set) {
        Optional.ofNullable(runners.remove(set)).ifPresent(SlicedRunner::stop);
    }

    /** Ends the trial that is under way, if any. */
    void close() {
        List.copyOf(runners.keySet()).forEach(this::drop);
    }

    /** Returns the selection, followed by these settings as the proxies would apply them. */
    List<String> selected(List<String> set) {
        return Stream.concat(selection.stream(), applied(set).set().stream()).toList();
    }

    private List<Setting> settings(List<String> set) {
        return selected(set).stream().map(Setting::parse).toList();
    }

    /** Returns what these settings change, as lines for the files of proxies. */
    List<ProxyLines> proxyLines(List<String> set) {
        return applied(set).lines();
    }

    /** Spells the settings of a change that is no cure as the lines that they stand for. */
    List<Cures.Spelling> asLines(Cures.Miss miss) {
        List<Cures.Spelling> all = new ArrayList<>();
        List<String> set = miss == null
                ? List.of()
                : miss.set().subList(selection.size(), miss.set().size());
        for (ProxyLines change : proxyLines(set)) {
            String text = '"' + String.join("\", \"", change.lines()) + '"';
            for (String setting : set) {
                if (change.lacking().isEmpty() && ProxyLines.isOfProxy(change.service(), setting)) {
                    all.add(new Cures.Spelling(setting, text));
                    text = "";
                }
            }
        }
        return all;
    }

    /** Returns true if the proxies can make this change, and their lines for it change nothing else. */
    boolean appliesExactly(List<String> set) {
        try {
            return applied(set).possible() && applied(set).set().equals(set);
        } catch (InputException invalid) {
            return false;
        }
    }

    private ProxyChanges.Applied applied(List<String> set) {
        return applied.computeIfAbsent(
                set,
                any -> ProxyChanges.applied(
                        original.scenario(), () -> runs.document(List.of()).root(), set, this::load, protocols));
    }

    private Scenario load(List<String> set) {
        List<Setting> all = Stream.concat(selection.stream(), set.stream())
                .map(Setting::parse)
                .toList();
        return runs.load(all).variants().getFirst().scenario();
    }

    Candidates candidates() {
        return new Candidates(
                protocols,
                original.scenario(),
                runs.document(settings(List.of())).root(),
                failure.record());
    }

    /** Returns true if what is left of the budget is likely to pay for this many trials. */
    boolean affords(int trials) {
        return trials * costOfTrial <= budget - spent;
    }

    boolean isUsedUp() {
        return spent == budget;
    }

    long spent() {
        return spent;
    }

    double share() {
        return spent / (double) Math.max(1, budget);
    }

    /** Returns the number of changed scenarios that were simulated. */
    int count() {
        return simulated.size() - (simulated.contains(List.<String>of()) ? 1 : 0);
    }
}
