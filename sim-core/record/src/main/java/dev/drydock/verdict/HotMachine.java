package dev.drydock.verdict;

import static dev.drydock.record.course.MachineLoads.average;

import dev.drydock.record.FaultBand;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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

    /** A shard is hot above this multiple of the average shard's operations. */
    private static final double HOT = 2;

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

    /** The judgement of one trial. */
    public static final class InTrial {

        private final TrialRecord trial;
        private final MachineLoads loads;
        private final Quantity heat;
        private final List<Period> all;

        /** The periods that are explained. */
        private final List<Period> periods;

        /** The busiest machine over the whole measured time; of several full ones, the busiest with the warm-up. */
        private final int overall;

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
                    .max(Comparator.comparingDouble(
                            machine -> loads.withWarmup().of(heat, machine)))
                    .orElse(whole.highest(heat));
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

        private double factor(Quantity quantity) {
            return usual(quantity) > 0 ? hot(quantity) / usual(quantity) : 1;
        }

        private boolean isFull() {
            return heat == Quantity.BUSY && hot(heat) >= FULL;
        }

        private long lostMachines() {
            return IntStream.range(0, loads.names().size())
                    .filter(machine -> isFull() && average(periods, period -> period.of(Quantity.DOWN, machine)) > 0.5)
                    .count();
        }

        /** The largest factor is the reason, unless the machines hardly differ. */
        private Reason judge() {
            if (heat == Quantity.BUSY && lostMostTo(OperationCause.SLOW_PROCESSOR)) {
                return Reason.SLOWED;
            }
            Map<Reason, Double> factors = factors();
            double together = factors.values().stream().reduce(1.0, (one, other) -> one * other);
            // Resends from a full machine can fill the others, so what counts is whether they had room before.
            boolean filledAlone = loads.firstBusy(overall, FULL)
                    .filter(first -> first.mean(heat) < FULL)
                    .isPresent();
            double rest = Math.max(factor(heat) / together, slowdown());
            boolean even = isFull()
                    ? usual(heat) >= NEARLY_FULL && (!filledAlone || Math.max(together, slowdown()) < UNEVEN)
                    : Math.max(factor(heat), slowdown()) < UNEVEN;
            boolean fullReplica = heat == Quantity.BUSY
                    && hot(heat) < NEARLY_FULL
                    && trial.measures().getOrDefault(NodeResource.CPU.measure(NodeResource.MAX), 0.0) >= FULL;
            if (even && isMostlyHeartbeats()) {
                return Reason.HEARTBEATS;
            } else if (even) {
                return isFull() ? Reason.ALL_FULL : fullReplica ? Reason.FULL_REPLICA : Reason.EVEN;
            }
            if (slowdown() > Math.sqrt(Math.max(UNEVEN, rest))) {
                factors.put(Reason.SLOWED, rest);
            } else if (fullReplica) {
                // Its machine has room, so the other leaders there do not matter.
                factors.keySet().retainAll(List.of(Reason.SMALLER, Reason.FEW_SHARDS));
                factors.put(Reason.FULL_REPLICA, Math.max(UNEVEN, Math.max(rest, hottestShard())));
            } else {
                factors.put(
                        factor(Quantity.REPLICAS) > Math.sqrt(Math.max(1, rest))
                                ? Reason.MANY_REPLICAS
                                : isSlowed() ? Reason.SLOWED : Reason.OTHER_WORK,
                        rest);
            }
            Reason largest = factors.keySet().stream()
                    .max(Comparator.comparingDouble(factors::get))
                    .orElseThrow();
            return (largest == Reason.MANY_LEADERS || largest == Reason.MORE_OPERATIONS) && leadersKeepMoving()
                    ? Reason.MOVING
                    : largest;
        }

        /** Returns by what factor its size, its leaders and their shards each lift the machine above the average. */
        private Map<Reason, Double> factors() {
            Map<Reason, Double> factors = new EnumMap<>(Reason.class);
            factors.put(Reason.SMALLER, heat == Quantity.BUSY ? 1 / factor(Quantity.SIZE) : 1);
            double leaders = hot(Quantity.LEADERS) > 0 ? factor(Quantity.LEADERS) : 1;
            double asked = leaders * skew(hot(Quantity.LEADERS));
            double shard = skew(usual(Quantity.LEADERS));
            factors.put(Reason.HOT_SHARD, shard);
            factors.put(hot(Quantity.LEADERS) <= 1 ? Reason.FEW_SHARDS : Reason.MANY_LEADERS, asked / shard);
            if (heat != Quantity.LEADERS && hot(Quantity.LOAD) > 0 && !(isFull() && usual(heat) >= FULL)) {
                // A full machine answers less than it is asked; if all are full, their answers tell nothing.
                factors.put(Reason.MORE_OPERATIONS, Math.max(factor(Quantity.LOAD) / asked, isFull() ? 1 : 0));
            }
            return factors;
        }

        /** Returns the operations of the hottest shard, as a multiple of the average shard's. */
        private double hottestShard() {
            return trial.measures().getOrDefault(ShardMeasures.HOTTEST, 0.0)
                    * usual(Quantity.LEADERS)
                    * (double) (loads.names().size() - lostMachines());
        }

        /** Returns the factor by which a hot shard raises its operations, if it has this many leaders. */
        private double skew(double leaders) {
            if (heat == Quantity.LEADERS
                    || hottestShard() <= HOT
                    || hot(Quantity.TOP_SHARD) <= usual(Quantity.TOP_SHARD)) {
                return 1;
            }
            double share = trial.measures().get(ShardMeasures.HOTTEST);
            double otherShard = (1 - share) / (1 - share / hottestShard());
            return otherShard + (hottestShard() - otherShard) / Math.max(1, leaders);
        }

        /** Returns the factor by which faults stretched the operations' time on CPUs; 0 if none did. */
        private double slowdown() {
            double slowed = heat == Quantity.BUSY ? secondsEach(OperationCause.SLOW_PROCESSOR.id()::equals) : 0;
            return slowed > 0 ? 1 + slowed / secondsEach(OperationCause.PROCESSOR.id()::equals) : 0;
        }

        /** Returns true if a fault slowed it for most of the time, even if no operation waited for it. Services would be other work. */
        private boolean isSlowed() {
            return heat == Quantity.BUSY
                    && !trial.measures().containsKey(Measures.ARRIVALS)
                    && 2 * periods.stream().filter(this::isSlowedIn).count() > periods.size();
        }

        private boolean isSlowedIn(Period period) {
            String name = loads.names().get(busiest(period));
            return trial.faults().stream()
                    .filter(fault -> fault.fromNanos() < period.untilNanos && period.fromNanos < fault.untilNanos())
                    .map(FaultBand::disruption)
                    .anyMatch(fault -> fault.slowsNodes() && fault.nodes().contains(name));
        }

        private boolean lostMostTo(OperationCause cause) {
            return trial.causes().stream()
                    .filter(each -> each.fate().isLoss())
                    .max(Comparator.comparingDouble(each -> (double) each.count()))
                    .filter(most -> most.cause().name().equals(cause.id()))
                    .isPresent();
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
            return machine().isEmpty()
                    && travelled > 2 * needed + 4 * Math.max(1, hot(Quantity.LEADERS) - usual(Quantity.LEADERS));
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
