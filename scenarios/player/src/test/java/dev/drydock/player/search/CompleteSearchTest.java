package dev.drydock.player.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Exploration;
import dev.drydock.record.Verdict;
import dev.drydock.testing.FixedSeeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The searches that {@code docs/correctness.md} lists: three nodes, all states within the bounds. */
class CompleteSearchTest {

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "raft, writes=1 timeouts=2",
        "raft, writes=1 reads=1 timeouts=1 crashes=1",
        "synod, writes=2 timeouts=0",
        "synod, writes=1 timeouts=0 crashes=1 slow",
        "multi-paxos, writes=2 timeouts=1 crashes=1"
    })
    void noStateBreaksALaw(String protocol, String bounds) {
        Exploration result = World.of(protocol, bounds).explorer().run();
        assertThat(result.violations()).isEmpty();
        assertThat(result.end()).isEqualTo(Exploration.End.COMPLETE);
        assertThat(result.status()).isEqualTo(Verdict.Status.HELD);
    }

    static List<Arguments> largerWorlds() {
        return FixedSeeds.ofLongSearch(List.of(
                Arguments.of("multi-paxos", "writes=2 timeouts=1 crashes=1 slow"),
                Arguments.of("multi-paxos", "writes=1 timeouts=2"),
                Arguments.of("raft", "writes=2 timeouts=1 crashes=1 slow"),
                Arguments.of("synod", "writes=2 timeouts=1")));
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("largerWorlds")
    void norInLargerWorlds(String protocol, String bounds) {
        noStateBreaksALaw(protocol, bounds);
    }
}
