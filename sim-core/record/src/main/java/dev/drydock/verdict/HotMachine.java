package dev.drydock.verdict;

import static dev.drydock.record.course.MachineLoads.average;

import dev.drydock.record.FaultBand;
import dev.drydock.record.NodeResource;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.course.MachineLoads.Period;
import dev.drydock.record.course.OperationCause;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Why the busiest machine of a sharded group is busier than the others. Each trial is judged by itself, because that
 * machine differs between trials; the most frequent reason counts.
 *
 * @param trials those with that reason
 * @param judged the number of trials that were stored with their course
 */
public record HotMachine(Reason reason, List<InTrial> trials, int judged) implements Finding.Explanation {

    static final double FULL = 0.9;

    /** A machine that is full for this share of the time limits the group, and only that time is explained. */
    private static final double OFTEN = 0.2;

    /** A shard is hot above this multiple of the average shard's operations. */
    static final double HOT = 2;

    /** A machine is named if it is the busiest for this share of the time. */
    private static final double MOSTLY = 0.8;

    /** Why it is busier. */
    public enum Reason {
        /** It is not, by much. */
        EVEN,
        ALL_FULL,
        /** The machines have room, but a replica cannot use more than one core. */
        FULL_REPLICA,
        /** All are about equally busy, mostly with messages that no operation needs. */
        HEARTBEATS,
        /** It has fewer or slower cores. */
        SMALLER,
        /** A fault slows its CPU or its disk. */
        SLOWED,
        MANY_REPLICAS,
        /** Neither its size, its replicas nor its load explains its utilisation. */
        OTHER_WORK,
        HOT_SHARD,
        /** Some machines cannot lead, for lack of shards. */
        FEW_SHARDS,
        /** Leaders move back and forth without a fault, and the heat with them. */
        MOVING,
        MANY_LEADERS,
        /** It answers more operations, but no single shard explains that. */
        MORE_OPERATIONS
    }

    /**
     * Judges a variant; empty if it has no shards.
     *
     * @param measure by whose quantity machines are compared; for other names, by {@link MachineLoads#heat}
     */
    public static Optional<HotMachine> of(RunRecord run, VariantRecord variant, String measure) {
        List<InTrial> all = variant.trials().stream()
                .flatMap(trial ->
                        MachineLoads.of(trial, run.warmupNanos())
                                .flatMap(loads -> InTrial.of(trial, loads, measure))
                                .stream())
                .toList();
        return Stream.of(Reason.values())
                .map(reason -> new HotMachine(
                        reason,
                        all.stream().filter(each -> each.reason == reason).toList(),
                        all.size()))
                .filter(found -> !found.trials.isEmpty())
                .reduce((one, other) -> other.trials.size() >= one.trials.size() ? other : one);
    }

    /** Returns the first variant with the highest value of a measure. */
    static Optional<VariantRecord> hottest(List<VariantRecord> variants, String measure) {
        return variants.stream()
                .filter(variant -> Variants.summary(variant, measure).isPresent())
                .sorted(Comparator.comparingDouble(variant ->
                        -Variants.summary(variant, measure).orElseThrow().mean().value()))
                .findFirst();
    }

    /** Returns that by which the machines are compared. */
    public Quantity heat() {
        return trials.getFirst().heat;
    }

    /** Returns a mean of the machine that was the busiest at each time. */
    public double hot(Quantity quantity) {
        return average(trials, each -> each.hot(quantity));
    }

    /** Returns a mean of all running machines at the same times. */
    public double usual(Quantity quantity) {
        return average(trials, each -> each.usual(quantity));
    }

    /** Returns its processing power as a share of the average; empty if machines of several sizes were the busiest. */
    public Optional<Double> relativeSize() {
        return common(InTrial::sizes)
                .filter(sizes -> sizes.size() == 1)
                .map(sizes -> sizes.getFirst() / usual(Quantity.SIZE));
    }

    /** Returns true if operations spent most of their time on this, in all its trials. */
    public boolean waitedFor(OperationCause cause) {
        return trials.stream()
                .allMatch(each -> 2 * each.secondsEach(cause.id()::equals) > each.secondsEach(any -> true));
    }

    /** Returns the share of the measured time that those means cover. */
    public double shareOfTime() {
        return average(trials, each -> each.periods.size() / (double) each.all.size());
    }

    /** Returns the mean of a measure in its trials; 0 where it is missing. */
    public double mean(String measure) {
        return average(trials, each -> each.trial.measures().getOrDefault(measure, 0.0));
    }

    /** Returns true if a machine, or the one core of a hot shard's replica, could take no more. */
    public boolean isSaturated() {
        return hot(Quantity.BUSY) >= FULL || reason == Reason.FULL_REPLICA || isOneCoreFull();
    }

    /** Returns false if the reason is unknown, or a fault that delayed no operation. */
    boolean explainsWaits() {
        return reason == Reason.SLOWED
                ? Stream.of(OperationCause.SLOW_PROCESSOR, OperationCause.SLOW_DISK)
                        .anyMatch(slow -> trials.stream()
                                .anyMatch(each -> each.lostMostTo(slow) || each.secondsEach(slow.id()::equals) > 0))
                : reason != Reason.OTHER_WORK;
    }

    /** Returns true if the average machine could take no more. */
    public boolean areAllFull() {
        return heat() == Quantity.BUSY && usual(Quantity.BUSY) >= FULL;
    }

    /** Returns how many machines were down for most of the time in which it was full, in the trial with the fewest. */
    public long lostMachines() {
        return trials.stream().mapToLong(InTrial::lostMachines).min().orElseThrow();
    }

    /** Returns true if one shard had over twice the usual load, in all its trials. */
    public boolean hasHotShard() {
        return trials.stream().allMatch(each -> each.hottestShard() > HOT);
    }

    /** Returns true if a single replica was at its limit while its machine was not, for a reason that this explains. */
    public boolean isOneCoreFull() {
        return (reason == Reason.HOT_SHARD || reason == Reason.FEW_SHARDS)
                && hot(Quantity.BUSY) < FULL
                && mean(NodeResource.CPU.measure(NodeResource.MAX)) >= FULL;
    }

    /** Returns its name; empty unless it is the same machine in all its trials, and for most of their time. */
    public Optional<String> machine() {
        return common(InTrial::machine).flatMap(name -> name);
    }

    /** Describes the fault that slowed CPUs or disks; empty if there were several. */
    public Optional<String> slowFault() {
        return common(each -> each.trial.faults().stream()
                        .filter(band -> band.disruption().slowsNodes())
                        .map(FaultBand::what)
                        .distinct()
                        .toList())
                .filter(all -> all.size() == 1)
                .map(List::getFirst);
    }

    /** Returns the number of the hottest shard; empty if that differs between its trials. */
    public Optional<Integer> shard() {
        return common(each -> each.loads.hottestShard());
    }

    /** Returns true if in all its trials a machine ended with under half of the average of leaders, and of its own before it was down. */
    public boolean leadersStayedAway() {
        return trials.stream().map(each -> each.loads).allMatch(loads -> {
            Period last = loads.last();
            int emptiest = last.lowest(Quantity.LEADERS);
            return last.of(Quantity.LEADERS, emptiest) < last.mean(Quantity.LEADERS) / 2
                    && IntStream.range(1, loads.intervals())
                            .anyMatch(i -> loads.at(Quantity.DOWN, emptiest, i) > 0
                                    && last.of(Quantity.LEADERS, emptiest)
                                            < loads.at(Quantity.LEADERS, emptiest, i - 1) / 2);
        });
    }

    private <T> Optional<T> common(Function<InTrial, T> value) {
        List<T> values = trials.stream().map(value).distinct().toList();
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    /** The busiest machine of one trial. */
    public static final class InTrial {

        private final TrialRecord trial;
        private final MachineLoads loads;
        private final Quantity heat;
        private final List<Period> all;

        /** The periods that are explained. */
        final List<Period> periods;

        /**
         * The busiest machine over the whole measured time. Of several full ones, it is one whose slowdown caused the
         * most losses, or else the busiest with the warm-up.
         */
        final int overall;

        private final Reason reason;

        private InTrial(TrialRecord trial, MachineLoads loads, Quantity heat, List<Period> all, List<Period> periods) {
            this.trial = trial;
            this.loads = loads;
            this.heat = heat;
            this.all = all;
            this.periods = periods;
            Period whole = loads.measured();
            this.overall = IntStream.range(0, loads.names().size())
                    .filter(machine -> heat == Quantity.BUSY && whole.of(heat, machine) >= FULL)
                    .boxed()
                    .max(Comparator.comparing((Integer machine) ->
                                    lostMostTo(OperationCause.SLOW_PROCESSOR) && isSlowedIn(whole, machine))
                            .thenComparingDouble(machine -> loads.withWarmup().of(heat, machine)))
                    .orElse(whole.highest(heat));
            this.reason = new HeatJudge(this, trial, loads, heat).judge();
        }

        private static Optional<InTrial> of(TrialRecord trial, MachineLoads loads, String measure) {
            Optional<Quantity> asked = ShardMeasures.spreadOf(measure);
            Quantity heat = asked.orElse(loads.heat());
            List<Period> all =
                    measure.equals(ShardMeasures.LEADERS_MAX_AT_END) ? List.of(loads.last()) : loads.periods(heat);
            List<Period> full = all.stream()
                    .filter(period -> asked.isEmpty() && period.of(Quantity.BUSY, period.highest(heat)) >= FULL)
                    .toList();
            return all.stream().anyMatch(period -> period.mean(heat) > 0)
                    ? Optional.of(new InTrial(trial, loads, heat, all, full.size() >= OFTEN * all.size() ? full : all))
                    : Optional.empty();
        }

        /** Utilisation cannot rank machines that are full at once, so the rest of the trial does. */
        int busiest(Period period) {
            return heat == Quantity.BUSY && period.of(heat, overall) >= FULL ? overall : period.highest(heat);
        }

        /** Returns the size of the machine that is named, or else of all that were the busiest. */
        private List<Double> sizes() {
            return machine()
                    .map(name -> Stream.of(loads.names().indexOf(name)))
                    .orElseGet(() -> periods.stream().map(this::busiest))
                    .map(machine -> loads.at(Quantity.SIZE, machine, 0))
                    .distinct()
                    .toList();
        }

        double hot(Quantity quantity) {
            return average(periods, period -> period.of(quantity, busiest(period)));
        }

        double usual(Quantity quantity) {
            return average(periods, period -> period.mean(quantity));
        }

        boolean isFull() {
            return heat == Quantity.BUSY && hot(heat) >= FULL;
        }

        long lostMachines() {
            return IntStream.range(0, loads.names().size())
                    .filter(machine -> isFull() && average(periods, period -> period.of(Quantity.DOWN, machine)) > 0.5)
                    .count();
        }

        /** Returns the operations of the hottest shard, as a multiple of the average shard's. */
        double hottestShard() {
            return trial.measures().getOrDefault(ShardMeasures.HOTTEST, 0.0)
                    * usual(Quantity.LEADERS)
                    * (double) (loads.names().size() - lostMachines());
        }

        boolean isSlowedIn(Period period, int machine) {
            String name = loads.names().get(machine);
            return trial.faults().stream()
                    .filter(fault -> fault.fromNanos() < period.untilNanos && period.fromNanos < fault.untilNanos())
                    .map(FaultBand::disruption)
                    .anyMatch(fault -> fault.slowsNodes() && fault.nodes().contains(name));
        }

        boolean lostMostTo(OperationCause cause) {
            return trial.causes().stream()
                    .filter(each -> each.fate().isLoss())
                    .max(Comparator.comparingDouble(each -> (double) each.count()))
                    .filter(most -> most.cause().name().equals(cause.id()))
                    .isPresent();
        }

        /** Returns the mean time that an operation spent on the causes with some names. */
        double secondsEach(Predicate<String> cause) {
            return trial.times().stream()
                    .filter(time -> time.measure().equals("all"))
                    .flatMap(time -> time.parts().stream())
                    .filter(part -> cause.test(part.cause().name()))
                    .mapToDouble(part -> part.nanos(TimeSpent.Band.ALL) / 1e9)
                    .sum();
        }

        Optional<String> machine() {
            int[] times = new int[loads.names().size()];
            periods.forEach(period -> times[busiest(period)]++);
            return IntStream.range(0, times.length)
                    .filter(machine -> times[machine] >= MOSTLY * periods.size())
                    .mapToObj(loads.names()::get)
                    .findFirst();
        }
    }
}
