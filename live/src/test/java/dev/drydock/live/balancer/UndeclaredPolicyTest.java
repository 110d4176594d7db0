package dev.drydock.live.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.service.TestServers;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live balancer gets the reports of servers for a policy that reads them without declaring it. */
class UndeclaredPolicyTest {
    private static final AtomicLong SEEN = new AtomicLong();

    /** Sends its first request to the first server and all others to the second, and notes the work at the first. */
    public static final class Undeclared implements PolicyProvider<Undeclared.Options> {
        public record Options() {}

        @Override
        public String name() {
            return "undeclared";
        }

        @Override
        public String summary() {
            return "reads the work at a server";
        }

        @Override
        public String source() {
            return "this test";
        }

        @Override
        public Options defaults() {
            return new Options();
        }

        @Override
        public Policy create(Options options, Setup setup) {
            return new Policy() {
                private int picks;

                @Override
                public void servers(Servers servers, long now) {}

                @Override
                public int pick(Request request, Context context) {
                    SEEN.set(context.workAt(0));
                    return Math.min(picks++, 1);
                }
            };
        }
    }

    @Test
    void seesTheWorkThatServersReport(@TempDir Path plugin) throws Exception {
        Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        Files.writeString(services.resolve(PolicyProvider.class.getName()), Undeclared.class.getName());
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        TestServers processes = new TestServers();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {plugin.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            List<ServerPart> servers = processes.servers(2);
            TestServers.TestProcess balancer = processes.start(TestServers.balancer("undeclared", servers));
            var held = processes.work(balancer.at(), 50_000_000_000L);
            TestServers.await(() -> processes.counter(balancer, "inFlight") > 0);
            TestServers.await(() -> processes.work(balancer.at(), 1_000).join().statusCode() == 200 && SEEN.get() > 0);
            assertThat(held).isNotDone();
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
            processes.close();
        }
    }
}
