package dev.drydock.verdict;

import static dev.drydock.record.course.MachineLoads.average;

import dev.drydock.record.Measures;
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
public record HotMachine(Reason reason, List<InTrial> trials, int judged) {

    private static final double FULL = 0.9;

    /** Beside a full machine, an average utilisation from this on leaves little to gain by balancing. */
    private static final double NEARLY_FULL = 0.8;

    /** A machine that is full for this share of the time limits the group, and only that time is explained. */
    private static final double OFTEN = 0.2;

    /** Chance alone lifts the busiest machine almost this far above the average. */
    private static final double UNEVEN = 1.25;

    /** A machine is named if it is the busiest for this share of the time. */
    private static final double MOSTLY = 0.8;

    /** An operation itself needs far fewer messages than this, even with many replicas. */
    private static final double MANY_MESSAGES = 50;

    /** Operations that wait for processors for less than this share of the busy time are not most of the work on all replicas. */
    private static final double LITTLE_WORK = 0.1;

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
        return hot(Quantity.BUSY) >= FULL || isOneCoreFull();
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

    /** The judgement of one trial. */
    public static final class InTrial {

        private final TrialRecord trial;
        private final MachineLoads loads;
        private final Quantity heat;
        private final List<Period> all;

        /** The periods that are explained. */
        private final List<Period> periods;

        /** The busiest machine over the whole measured time. */
        private final int overall;

        private final Reason reason;

        private InTrial(TrialRecord trial, MachineLoads loads, Quantity heat, List<Period> all, List<Period> periods) {
            this.trial = trial;
            this.loads = loads;
            this.heat = heat;
            this.all = all;
            this.periods = periods;
            this.overall = loads.measured().highest(heat);
            this.reason = judge();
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
        private int busiest(Period period) {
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

        private double hot(Quantity quantity) {
            return average(periods, period -> period.of(quantity, busiest(period)));
        }

        private double usual(Quantity quantity) {
            return average(periods, period -> period.mean(quantity));
        }

        private double excess(Quantity quantity) {
            return hot(quantity) - usual(quantity);
        }

        private double factor(Quantity quantity) {
            return usual(quantity) > 0 ? hot(quantity) / usual(quantity) : 1;
        }

        /** A factor explains another if it is at least its square root, and so larger than all the rest together. */
        private Reason judge() {
            boolean full = heat == Quantity.BUSY && hot(heat) >= FULL;
            boolean fullReplica = heat == Quantity.BUSY
                    && hot(heat) < NEARLY_FULL
                    && trial.measures().getOrDefault(NodeResource.CPU.measure(NodeResource.MAX), 0.0) >= FULL;
            if (full && usual(heat) >= NEARLY_FULL) {
                return isMostlyHeartbeats() ? Reason.HEARTBEATS : Reason.ALL_FULL;
            } else if (!full && factor(heat) < UNEVEN) {
                return isMostlyHeartbeats() ? Reason.HEARTBEATS : fullReplica ? Reason.FULL_REPLICA : Reason.EVEN;
            }
            Quantity work = heat != Quantity.LEADERS && loads.has(Quantity.LOAD) ? Quantity.LOAD : Quantity.LEADERS;
            boolean byLeaders = loads.has(Quantity.LEADERS) && factor(Quantity.LEADERS) >= Math.sqrt(factor(work));
            if (heat == Quantity.BUSY && 1 / factor(Quantity.SIZE) >= Math.sqrt(factor(heat))) {
                return Reason.SMALLER;
            } else if (factor(work) < Math.sqrt(factor(heat))) {
                return fullReplica
                        ? Reason.FULL_REPLICA
                        : factor(Quantity.REPLICAS) >= Math.sqrt(factor(heat))
                                ? Reason.MANY_REPLICAS
                                : Reason.OTHER_WORK;
            } else if (work == Quantity.LOAD && hasHotShard()) {
                return Reason.HOT_SHARD;
            } else if (byLeaders && hot(Quantity.LEADERS) <= 1) {
                return Reason.FEW_SHARDS;
            } else if (leadersKeepMoving()) {
                return Reason.MOVING;
            }
            return byLeaders ? Reason.MANY_LEADERS : Reason.MORE_OPERATIONS;
        }

        /** Returns the mean time that an operation spent on the causes with some names. */
        private double secondsEach(Predicate<String> cause) {
            return trial.times().stream()
                    .filter(time -> time.measure().equals("all"))
                    .flatMap(time -> time.parts().stream())
                    .filter(part -> cause.test(part.cause().name()))
                    .mapToDouble(part -> part.nanos(TimeSpent.Band.ALL) / 1e9)
                    .sum();
        }

        /** Services, lost operations and elections are other work, which cannot be told apart here. */
        private boolean isMostlyHeartbeats() {
            double secondsEach = secondsEach(OperationCause.PROCESSOR.id()::equals);
            return heat == Quantity.BUSY
                    && loads.has(Quantity.LEADERS)
                    && Stream.of(Measures.ARRIVALS, Measures.LOST_OPERATIONS, ShardMeasures.LEADER_CHANGES)
                            .allMatch(other -> trial.measures().getOrDefault(other, 0.0) == 0)
                    && trial.measures().getOrDefault(Measures.MESSAGES_PER_OPERATION, 0.0) >= MANY_MESSAGES
                    && usual(Quantity.LOAD) * secondsEach < LITTLE_WORK * usual(heat) * usual(Quantity.SIZE);
        }

        /** Returns true if one shard has twice the usual load, and accounts for half of the machine's excess. */
        private boolean hasHotShard() {
            double shards = usual(Quantity.LEADERS) * loads.names().size();
            return trial.measures().getOrDefault(ShardMeasures.HOTTEST, 0.0) * shards > 2
                    && excess(Quantity.TOP_SHARD) >= excess(Quantity.LOAD) / 2;
        }

        /** Compares how far the counts of leaders travel, apart from faults, with how far they get. */
        private boolean leadersKeepMoving() {
            double travelled = 0;
            double[] net = new double[loads.names().size()];
            List<Period> steps = loads.periods(Quantity.LEADERS);
            for (int i = 1; i < steps.size(); i++) {
                Period before = steps.get(i - 1);
                Period after = steps.get(i);
                if (Recovery.faults(trial).stream()
                        .noneMatch(fault ->
                                fault.fromNanos() < after.untilNanos && before.fromNanos < fault.untilNanos())) {
                    for (int machine = 0; machine < net.length; machine++) {
                        double change = after.of(Quantity.LEADERS, machine) - before.of(Quantity.LEADERS, machine);
                        travelled += Math.abs(change);
                        net[machine] += change;
                    }
                }
            }
            double needed = 0;
            for (double change : net) {
                needed += Math.abs(change);
            }
            return machine().isEmpty() && travelled > 2 * needed + 4 * Math.max(1, excess(Quantity.LEADERS));
        }

        private Optional<String> machine() {
            int[] times = new int[loads.names().size()];
            periods.forEach(period -> times[busiest(period)]++);
            return IntStream.range(0, times.length)
                    .filter(machine -> times[machine] >= MOSTLY * periods.size())
                    .mapToObj(loads.names()::get)
                    .findFirst();
        }
    }
}
