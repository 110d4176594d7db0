package dev.drydock.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListFollowerTest {
    @Test
    void theEntriesOfEverySystemNameTheirServers() {
        assertThat(ListFollower.numbers(
                        List.of("s12", "services/s7/s3", "s7-s1", "s2_0000000007", "s2_0000000009"), 12))
                .containsExactly(0, 1, 2, 11);
    }

    @Test
    void entriesOfOthersAreIgnored() {
        assertThat(ListFollower.numbers(List.of("s0", "s4", "lock", "hosts1", "s99999999999", ""), 3))
                .isEmpty();
    }
}
