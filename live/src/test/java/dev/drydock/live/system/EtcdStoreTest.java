package dev.drydock.live.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.service.HangGuard;
import dev.drydock.protocol.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our gRPC client against one real etcd. */
@Tag("process")
class EtcdStoreTest {
    private static final Path PROGRAMS = Path.of("/usr/bin");

    private final EtcdStore store = new EtcdStore();
    private final StorePlan plan = new StorePlan("etcd", 50_000_000, 250_000_000, false, new TreeMap<>());
    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();

    @Test
    void operationsWorkAndOnlyWhatWasNotSentIsRefused(@TempDir Path folder) throws Exception {
        assumeThat(PROGRAMS.resolve("etcd")).exists();
        SystemPart.Ports at = new SystemPart.Ports(TestPorts.next(), TestPorts.next(), TestPorts.next());
        SystemPart part = new SystemPart(plan, 1, "n1", at, List.of(at), folder.toString(), 0, Optional.empty());
        try (Loop loop = new Loop("test", bugs::add)) {
            AsyncStore.Blocking client = new AsyncStore.Blocking(store.client(plan, at.client(), loop), loop);
            assertThatThrownBy(() -> client.write("k", "early")).isInstanceOf(StoreSystem.Refusal.class);
            Process etcd = new ProcessBuilder(store.nodes(plan).command(part, PROGRAMS))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                HangGuard.await("a leader", () -> leads(at.client()));
                oneByOne(client);
                moreThanTheWindowsHold(client.client(), loop);
            } finally {
                etcd.destroyForcibly().waitFor();
            }
        }
        assertThat(bugs).isEmpty();
    }

    private static void oneByOne(StoreSystem.Client client) throws IOException {
        assertThat(client.compareAndSet("k", "a", "b")).isFalse();
        assertThat(client.read("k")).isEmpty();
        client.write("k", "");
        assertThat(client.read("k")).contains("");
        client.write("k", "a");
        assertThat(client.compareAndSet("k", "a", "é")).isTrue();
        assertThat(client.compareAndSet("k", "a", "c")).isFalse();
        assertThatThrownBy(() -> client.write("k", "x".repeat(3 << 20)))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("gRPC status 8");
        assertThat(client.read("k")).contains("é");
    }

    private static void moreThanTheWindowsHold(AsyncClient client, Loop loop) {
        String padding = ".".repeat(20_000);
        List<CompletableFuture<Optional<String>>> found = loop.call(() -> IntStream.range(0, 250)
                .mapToObj(i -> client.write("k" + i, i + padding).thenCompose(done -> client.read("k" + i)))
                .toList());
        for (int i = 0; i < found.size(); i++) {
            assertThat(found.get(i).join()).contains(i + padding);
        }
    }

    private boolean leads(Address node) {
        try {
            return store.nodes(plan).standing(node).role() == Role.LEADER;
        } catch (IOException e) {
            return false;
        }
    }
}
