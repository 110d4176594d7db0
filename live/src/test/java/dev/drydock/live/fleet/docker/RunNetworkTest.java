package dev.drydock.live.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunNetworkTest {
    private static int firstThreeBytes(String address) {
        String[] bytes = address.split("\\.", -1);
        return (Integer.parseInt(bytes[0]) << 16) | (Integer.parseInt(bytes[1]) << 8) | Integer.parseInt(bytes[2]);
    }

    @Test
    void aRunMayTakeEveryBlockBelowThePoolOfASwarmAndNoneOfIt() {
        int first = firstThreeBytes("198.18.0.0");
        int pool = firstThreeBytes(OwnSwarm.POOL);
        assertThat(RunNetwork.candidates("d-3f9c21"))
                .extracting(network -> firstThreeBytes(network.address(0)))
                .doesNotHaveDuplicates()
                .hasSize(pool - first)
                .allMatch(block -> block >= first && block < pool);
    }
}
