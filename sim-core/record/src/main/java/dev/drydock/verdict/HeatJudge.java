package dev.drydock.verdict;

import static dev.drydock.verdict.HotMachine.FULL;
import static dev.drydock.verdict.HotMachine.HOT;

import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.course.MachineLoads.Period;
import dev.drydock.record.course.OperationCause;
import dev.drydock.verdict.HotMachine.Reason;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Chooses the reason for a {@link HotMachine} in one trial. */
record HeatJudge(HotMachine.InTrial seen, TrialRecord trial, MachineLoads loads, Quantity heat) {
    /** Beside a full machine, an average utilisation from this on leaves little to gain by balancing. */
    private static final double NEARLY_FULL = 0.8;

    /** Chance alone lifts the busiest machine almost this far above the average. */
    private static final double UNEVEN = 1.25;

    /** An operation itself needs far fewer messages than this, even with many replicas. */
    private static final double MANY_MESSAGES = 50;

    /** Operations that wait for processors for less than this share of the busy time are not most of the work on all replicas. */
    private static final double LITTLE_WORK = 0.1;

    /** The largest factor is the reason, unless the machines hardly differ. */
    Reason judge() {
        if (seen.isFull() && wasSlowed() && seen.lostMostTo(OperationCause.SLOW_PROCESSOR)) {
            return Reason.SLOWED;
        }
        Map<Reason, Double> factors = factors();
        double together = factors.values().stream().reduce(1.0, (one, other) -> one * other);
        // Resends from a full machine can fill the others, so what counts is whether they had room before.
        boolean filledAlone = loads.firstBusy(seen.overall, FULL)
                .filter(first -> first.mean(heat) < FULL)
                .isPresent();
        double rest = Math.max(factor(heat) / together, slowdown());
        boolean even = seen.isFull()
                ? seen.usual(heat) >= NEARLY_FULL && (!filledAlone || Math.max(together, slowdown()) < UNEVEN)
                : Math.max(factor(heat), slowdown()) < UNEVEN;
        boolean fullReplica = heat == Quantity.BUSY
                && seen.hot(heat) < NEARLY_FULL
                && trial.measures().getOrDefault(NodeResource.CPU.measure(NodeResource.MAX), 0.0) >= FULL;
        if (even && isMostlyHeartbeats()) {
            return Reason.HEARTBEATS;
        } else if (even) {
            return seen.isFull() ? Reason.ALL_FULL : fullReplica ? Reason.FULL_REPLICA : Reason.EVEN;
        }
        if (slowdown() > Math.sqrt(Math.max(UNEVEN, rest))) {
            factors.put(Reason.SLOWED, rest);
        } else if (fullReplica) {
            // Its machine has room, so the other leaders there do not matter.
            factors.keySet().retainAll(List.of(Reason.SMALLER, Reason.FEW_SHARDS));
            factors.put(Reason.FULL_REPLICA, Math.max(UNEVEN, Math.max(rest, seen.hottestShard())));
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
        if (factors.get(Reason.SMALLER) >= UNEVEN && overOthers(heat) * overOthers(Quantity.SIZE) < UNEVEN) {
            // It does no more work than the others, whatever it leads.
            return factors;
        }
        double leaders = seen.hot(Quantity.LEADERS) > 0 ? factor(Quantity.LEADERS) : 1;
        double asked = leaders * skew(seen.hot(Quantity.LEADERS));
        double shard = skew(seen.usual(Quantity.LEADERS));
        factors.put(Reason.HOT_SHARD, shard);
        factors.put(seen.hot(Quantity.LEADERS) <= 1 ? Reason.FEW_SHARDS : Reason.MANY_LEADERS, asked / shard);
        if (heat != Quantity.LEADERS && seen.hot(Quantity.LOAD) > 0 && !(seen.isFull() && seen.usual(heat) >= FULL)) {
            // A full machine answers less than it is asked; if all are full, their answers tell nothing.
            factors.put(Reason.MORE_OPERATIONS, Math.max(factor(Quantity.LOAD) / asked, seen.isFull() ? 1 : 0));
        }
        return factors;
    }

    private double overOthers(Quantity quantity) {
        double count = (double) (loads.names().size() - seen.lostMachines());
        return factor(quantity) * (count - 1) / Math.max(0, count - factor(quantity));
    }

    private double factor(Quantity quantity) {
        return seen.usual(quantity) > 0 ? seen.hot(quantity) / seen.usual(quantity) : 1;
    }

    /** Returns the factor by which a hot shard raises its operations, if it has this many leaders. */
    private double skew(double leaders) {
        if (heat == Quantity.LEADERS
                || seen.hottestShard() <= HOT
                || seen.hot(Quantity.TOP_SHARD) <= seen.usual(Quantity.TOP_SHARD)) {
            return 1;
        }
        double share = trial.measures().get(ShardMeasures.HOTTEST);
        double otherShard = (1 - share) / (1 - share / seen.hottestShard());
        return otherShard + (seen.hottestShard() - otherShard) / Math.max(1, leaders);
    }

    /** Returns the factor by which faults stretched the operations' time on CPUs; 0 if none slowed this machine. */
    private double slowdown() {
        double slowed = wasSlowed() ? seen.secondsEach(OperationCause.SLOW_PROCESSOR.id()::equals) : 0;
        return slowed > 0 ? 1 + slowed / seen.secondsEach(OperationCause.PROCESSOR.id()::equals) : 0;
    }

    /** Returns true if a fault slowed it for most of the time, even if no operation waited for it. Services would be other work. */
    private boolean isSlowed() {
        return heat == Quantity.BUSY
                && !trial.measures().containsKey(Measures.ARRIVALS)
                && 2
                                * seen.periods.stream()
                                        .filter(period -> seen.isSlowedIn(period, seen.busiest(period)))
                                        .count()
                        > seen.periods.size();
    }

    /** Returns true if a fault slowed it at any time. */
    private boolean wasSlowed() {
        return isSlowed() || (heat == Quantity.BUSY && seen.isSlowedIn(loads.withWarmup(), seen.overall));
    }

    /** Services, lost operations and elections are other work, which cannot be told apart here. */
    private boolean isMostlyHeartbeats() {
        double secondsEach = seen.secondsEach(OperationCause.PROCESSOR.id()::equals);
        return heat == Quantity.BUSY
                && loads.has(Quantity.LEADERS)
                && Stream.of(Measures.ARRIVALS, Measures.LOST_OPERATIONS, ShardMeasures.LEADER_CHANGES)
                        .allMatch(other -> trial.measures().getOrDefault(other, 0.0) == 0)
                && trial.measures().getOrDefault(Measures.MESSAGES_PER_OPERATION, 0.0) >= MANY_MESSAGES
                && seen.usual(Quantity.LOAD) * secondsEach < LITTLE_WORK * seen.usual(heat) * seen.usual(Quantity.SIZE);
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
                    .noneMatch(
                            fault -> fault.fromNanos() < after.untilNanos && before.fromNanos < fault.untilNanos())) {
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
        return seen.machine().isEmpty()
                && travelled > 2 * needed + 4 * Math.max(1, seen.hot(Quantity.LEADERS) - seen.usual(Quantity.LEADERS));
    }
}
