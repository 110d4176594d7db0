package dev.drydock.live.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.node.NodeProcessGroup.HttpAnswer;
import dev.drydock.live.node.NodeProcessGroup.Settings;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three real nodes with a network and disks in memory. */
@Tag("process")
class GroupTest {
    private final MemoryNetwork network = new MemoryNetwork();
    private final Map<Integer, MemoryDisk> disks = new TreeMap<>();

    @TempDir
    Path folder;

    @BeforeEach
    void disks() {
        for (int i = 1; i <= 3; i++) {
            disks.put(i, new MemoryDisk());
        }
    }

    private Settings settings(String protocol) {
        return Settings.of(
                protocol,
                folder,
                (context, part) -> new MemoryEnvironment(part.self(), network, disks.get(part.self())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void keepsWhatItAcknowledgedWhenAllNodesAreKilled(String protocol) throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings(protocol)).begun()) {
            for (int i = 1; i <= 10; i++) {
                group.put(7, i, "k" + i, "v" + i);
            }
            NodeProcessGroup.await("a record of n1", () -> disks.get(1).records() > 0);
            for (int node = 1; node <= 3; node++) {
                group.kill(node);
                disks.get(node).crash();
            }
            for (int node = 1; node <= 3; node++) {
                group.start(node);
            }
            for (int i = 1; i <= 10; i++) {
                assertThat(group.get("k" + i)).isEqualTo("v" + i);
            }
            assertThat(group.awaitEvents(1, LiveEvent.What.STARTED, 2))
                    .hasSize(2)
                    .last()
                    .satisfies(event ->
                            assertThat(event.detail()).startsWith("INTACT, ").isNotEqualTo("INTACT, 0 records"));
        }
    }

    @Test
    void goesOnWithoutItsLeader() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft")).begun()) {
            group.put(1, 1, "k", "before");
            int leader = group.leader();
            group.kill(leader);
            disks.get(leader).crash();
            group.put(1, 2, "k", "after");
            assertThat(group.leader()).isNotEqualTo(leader);
            group.start(leader);
            assertThat(group.get("k")).isEqualTo("after");
            NodeProcessGroup.await(
                    "the old leader catches up",
                    () -> group.status(leader).path("applied").asLong()
                            >= group.status(group.leader()).path("applied").asLong());
        }
    }

    @Test
    void sendsClientsToItsLeader() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft")).begun()) {
            group.put(1, 1, "k", "v");
            // On a busy machine the leader may change at any time.
            NodeProcessGroup.await("a follower names the leader", () -> {
                int leader = group.leader();
                HttpAnswer heard = group.ask(leader % 3 + 1, "/kv/get", "{\"key\":\"k\"}");
                return heard.status() == 421
                        && heard.json().path("leader").asString("").equals("n" + leader);
            });
        }
    }

    @Test
    void appliesARequestOnceHoweverOftenItIsAsked() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft")).begun()) {
            group.put(5, 1, "k", "a");
            String swap = "{\"session\":5,\"sequence\":2,\"key\":\"k\",\"expected\":\"a\",\"value\":\"b\"}";
            for (int i = 0; i < 3; i++) {
                HttpAnswer heard = group.eventually("/kv/cas", Plans.json().readTree(swap));
                assertThat(heard.json().path("swapped").asBoolean()).isTrue();
            }
            String old = "{\"session\":5,\"sequence\":1,\"key\":\"k\",\"value\":\"a\"}";
            NodeProcessGroup.await("an answer of the leader", () -> {
                HttpAnswer heard = group.ask(group.leader(), "/kv/put", old);
                // The leader may have changed meanwhile.
                if (List.of(421, 503, 504).contains(heard.status())) {
                    return false;
                }
                assertThat(heard.status()).isEqualTo(410);
                assertThat(heard.json().path("expired").asBoolean()).isTrue();
                return true;
            });
            assertThat(group.get("k")).isEqualTo("b");
        }
    }

    @Test
    void noAnswerLeavesBeforeItsWriteIsDurable() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft")).begun()) {
            group.put(1, 1, "k", "old");
            disks.values().forEach(MemoryDisk::gate);
            Thread asks = Thread.ofVirtual().start(() -> group.put(1, 2, "k", "new"));
            NodeProcessGroup.await(
                    "writes of two nodes",
                    () -> disks.values().stream()
                                    .filter(disk -> disk.pending() > 0)
                                    .count()
                            >= 2);
            assertThat(asks.isAlive()).isTrue();
            disks.values().forEach(MemoryDisk::open);
            asks.join();
            assertThat(group.get("k")).isEqualTo("new");
        }
    }

    @Test
    void aFullDiskHaltsTheNodeAndTheOthersGoOn() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft")).begun()) {
            group.put(1, 1, "k", "v");
            int leader = group.leader();
            assertThat(group.control(leader, "/control/full-disk", "{\"amount\":1}")
                            .status())
                    .isEqualTo(200);
            NodeProcessGroup.await("a failed write", () -> {
                int status = group.ask(leader, "/kv/put", "{\"key\":\"k\",\"value\":\"w\"}")
                        .status();
                if (status == 421) {
                    // It has lost the lead meanwhile, and writes as a follower.
                    group.put(2, 1, "other", "v");
                    return false;
                }
                assertThat(status).isIn(503, 504);
                return true;
            });
            NodeProcessGroup.await(
                    "it says so", () -> group.status(leader).path("halted").isString());
            assertThat(group.ask(leader, "/kv/get", "{\"key\":\"k\"}").status()).isEqualTo(503);
            group.awaitEvents(leader, LiveEvent.What.HALTED, 1);
            group.put(1, 2, "k", "after");
            assertThat(group.get("k")).isEqualTo("after");
        }
    }

    @Test
    void takesSnapshotsAndBootsFromThem() throws Exception {
        Settings often = settings("raft")
                .with(Plans.json().createObjectNode().put("snapshotEvery", 10).put("snapshotTrailing", 2));
        try (NodeProcessGroup group = new NodeProcessGroup(often).begun()) {
            for (int i = 1; i <= 50; i++) {
                group.put(3, i, "k" + i % 7, "v" + i);
            }
            NodeProcessGroup.await(
                    "journals are short", () -> disks.values().stream().allMatch(disk -> disk.records() < 40));
            for (int node = 1; node <= 3; node++) {
                group.kill(node);
                disks.get(node).crash();
                group.start(node);
            }
            for (int i = 44; i <= 50; i++) {
                assertThat(group.get("k" + i % 7)).isEqualTo("v" + i);
            }
            group.put(3, 51, "k", "still the same session");
        }
    }

    @Test
    void waitsForTheRunToBegin() throws Exception {
        try (NodeProcessGroup group = new NodeProcessGroup(settings("raft").holding(4))) {
            for (int node = 1; node <= 3; node++) {
                group.start(node);
            }
            HttpAnswer early = group.ask(1, "/kv/get", "{\"key\":\"k\"}");
            assertThat(early.status()).isEqualTo(503);
            assertThat(group.status(1).path("begun").asBoolean()).isFalse();
            long at = System.nanoTime() + 100_000_000;
            for (int node = 1; node <= 3; node++) {
                group.control(node, "/control/begin", "{\"at\":" + at + "}");
            }
            group.put(1, 1, "k", "v");
            for (int node = 1; node <= 3; node++) {
                assertThat(group.awaitEvents(node, LiveEvent.What.STARTED, 1))
                        .singleElement()
                        .satisfies(event -> {
                            assertThat(event.nanos()).isGreaterThanOrEqualTo(at);
                            assertThat(event.detail()).isEqualTo("INTACT, 2 records");
                        });
            }
            assertThat(group.control(1, "/control/begin", "{}").status()).isEqualTo(400);
        }
    }
}
