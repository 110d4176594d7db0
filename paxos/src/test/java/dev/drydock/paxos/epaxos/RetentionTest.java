package dev.drydock.paxos.epaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import org.junit.jupiter.api.Test;

/** The memory of a replica stays bounded while another is down. */
class RetentionTest {
    /** n3 is down, and n2 always hears of a checkpoint of n1 before it can execute the last command in it. */
    @Test
    void aReplicaThatAlwaysLagsStillDropsInstances() {
        Group<EPaxosState, EPaxosMessage> group = EPaxosWords.group(
                3,
                new EPaxos(EPaxosOptions.DEFAULTS
                        .with()
                        .checkpointEvery(1)
                        .maxRetained(0)
                        .build()));
        group.startAll();
        group.crash(3);
        for (int write = 1; write <= 30; write++) {
            group.write(1, write, "w" + write);
            group.exchange(1, 2);
            group.loseAll();
            group.timeout(2, EPaxosTimer.RESEND);
            group.timeout(1, EPaxosTimer.RESEND);
            group.exchange(1, 2);
            group.deliverAll();
        }

        assertThat(group.state(2).executed()).isEqualTo(Deps.of(29, 0, 0));
        assertThat(group.state(1).trimmed().sum()).isGreaterThan(25);
        assertThat(group.state(2).trimmed().sum()).isGreaterThan(25);
        assertThat(group.violations()).isEmpty();
    }
}
