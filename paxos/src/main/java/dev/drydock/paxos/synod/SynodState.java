package dev.drydock.paxos.synod;

import dev.drydock.paxos.log.Group;
import dev.drydock.paxos.log.ReplicatedLog;
import dev.drydock.protocol.collection.LongMap;

/**
 * The state of one node.
 *
 * @param group the nodes of the group
 * @param log decided slots and waiting requests
 * @param instances the instances of undecided slots in which something has happened
 * @param preemptions number of this node's proposals that were preempted in a row
 * @param watch the timers that are set, and what they monitor
 */
public record SynodState(Group group, ReplicatedLog log, LongMap<Instance> instances, int preemptions, Watch watch) {

    /**
     * The timers that are set, and what they monitor.
     *
     * @param backoff whether proposers are waiting for {@link SynodTimer#BACKOFF}
     * @param retransmit whether {@link SynodTimer#RETRANSMIT} is needed
     * @param stuckAt the first undecided slot when it last fired
     * @param stuckFor number of times that it has fired since that slot became the first undecided one, with a gap
     *     there
     */
    public record Watch(boolean backoff, boolean retransmit, long stuckAt, int stuckFor) {
        static final Watch NONE = new Watch(false, false, 0, 0);

        Watch withBackoff(boolean set) {
            return new Watch(set, retransmit, stuckAt, stuckFor);
        }

        Watch withRetransmit(boolean set) {
            return new Watch(backoff, set, stuckAt, stuckFor);
        }

        Watch stuck(long slot) {
            return new Watch(backoff, retransmit, slot, slot == stuckAt ? stuckFor + 1 : 0);
        }
    }

    Instance instance(long slot) {
        return instances.get(slot).orElse(Instance.FRESH);
    }

    SynodState with(long slot, Instance changed) {
        return with(instances.with(slot, changed));
    }

    @SuppressWarnings("ReferenceEquality") // only saves a copy
    SynodState with(LongMap<Instance> changed) {
        return changed == instances ? this : new SynodState(group, log, changed, preemptions, watch);
    }

    @SuppressWarnings("ReferenceEquality") // only saves a copy
    SynodState with(ReplicatedLog changed) {
        return changed == log ? this : new SynodState(group, changed, instances, preemptions, watch);
    }

    SynodState with(Watch changed) {
        return new SynodState(group, log, instances, preemptions, changed);
    }

    SynodState withPreemptions(int count) {
        return count == preemptions ? this : new SynodState(group, log, instances, count, watch);
    }

    /** Number of slots for which this node is proposing. */
    int proposals() {
        return instances.count(instance -> instance.proposer().isPresent());
    }
}
