package dev.drydock.paxos.epaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** EPaxos with more unfinished instances than a replica recovers at a time. */
@Tag("simulation")
class BacklogTest {
    private static final int WRITES = 260;

    /** The recoveries of all of n1's commands wait for n2's, which only n5 has seen and which comes after them. */
    @Test
    void recoversTheInstanceForWhichAllOthersWait() {
        Group<EPaxosState, EPaxosMessage> group = EPaxosWords.group(5, new EPaxos(EPaxosOptions.DEFAULTS));
        group.startAll();
        group.write(2, 1, "first");
        group.deliver(2, 5);
        group.loseAll();
        group.crash(2);
        for (int write = 1; write <= WRITES; write++) {
            group.write(1, 1 + write, "w" + write);
        }
        for (int node = 3; node <= 5; node++) {
            group.deliver(1, node);
        }
        group.loseAll();
        group.crash(1);

        for (int round = 0; round < 8; round++) {
            group.timeout(3, EPaxosTimer.RECOVERY);
            group.deliverAll();
        }

        assertThat(group.state(3).executed()).isEqualTo(Deps.of(WRITES, 1, 0, 0, 0));
        assertThat(group.violations()).isEmpty();
    }
}
