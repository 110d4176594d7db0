package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: the life of an entry has every node that held it, and the decisions about it. */
class EntryLifeTest {
    private static List<String> life(String commands, long index) {
        return Seen.play(commands).entry(index).stream()
                .map(event -> event.get("node") + " " + event.get("text")
                        + (event.containsKey("why") ? ": " + event.get("why") : ""))
                .toList();
    }

    @Test
    void aLeaderThatDeclinesToCommitAndThenCrashesIsListed() {
        List<String> life = life(
                "protocol raft; group 3 maxEntriesPerAppend=1; log n1 1 2:x=1; log n2 1; start; timeout n1 election; "
                        + "isolate n3; deliver; crash n1",
                2);

        assertThat(life).startsWith("n1 has x=1 (term 2)").endsWith("n1 goes down, and has x=1 (term 2) on its disk");
        assertThat(life).anyMatch(line -> line.startsWith("n1 does not commit entry 2, although"));
    }

    @Test
    void anEntryThatComesAndGoesWithinAFewStepsIsListed() {
        assertThat(life(
                        "protocol raft; group 3; start; timeout n1 election; deliver; slow-disks; write n1 x=1; crash n1; start n1",
                        2))
                .hasSize(2)
                .endsWith("n1 goes down, and does not have x=1 (term 1) on its disk");
    }

    @ParameterizedTest
    @CsvSource({
        "multi-paxos, timeout n1 leader; deliver; write n1 x=1, chosen",
        "fast-paxos, timeout n1 coordinator; deliver; write n1 x=1, chosen",
        "synod, write n1 x=1, chosen",
        "epaxos, write n1 x=1, fast path"
    })
    void thePaxosFamilySaysWhyAValueIsDecided(String protocol, String write, String decision) {
        List<String> life = life("protocol " + protocol + "; group 3; start; " + write + "; deliver; crash n1", 1);

        assertThat(life)
                .anyMatch(line -> line.startsWith("n1 stores x=1"))
                .anyMatch(line -> line.startsWith("n1 ") && line.contains(decision))
                .noneMatch(line -> line.contains("(term"));
    }
}
