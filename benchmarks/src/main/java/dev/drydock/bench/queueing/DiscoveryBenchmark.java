package dev.drydock.bench.queueing;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures what a registry and 10,000 connections add to the time of a simulated request. Complete trials have 1,000
 * servers at a load of 0.8, of which ten crash and return; {@code registry=none} has neither a registry nor connections.
 *
 * <pre>
 *   java -jar benchmarks/target/benchmarks.jar DiscoveryBenchmark
 * </pre>
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 8, time = 2)
@Fork(
        value = 1,
        jvmArgs = {"-Xms2g", "-Xmx2g"})
@State(Scope.Thread)
public class DiscoveryBenchmark {
    private static final int REQUESTS = 2_400_000;

    /** With {@code client}, 10 balancers are connected to every server; with {@code tcp-proxy}, 100 have 100 connections each. */
    @Param({"client", "tcp-proxy"})
    String mode;

    @Param({"none", "zookeeper", "etcd", "consul"})
    String registry;

    private TrialSpec spec;

    @Setup
    public void load() throws Mistakes {
        boolean client = mode.equals("client");
        String keys = "discovery: { %s: { %s } }, connections: { mode: %s, size: %d }"
                .formatted(registry, registry.equals("zookeeper") ? "sessionTimeout: 10s" : "", mode, client ? 1 : 100);
        String text = """
            scenario: A thousand servers
            duration: 30s
            services:
              api:
                traffic: { arrivals: { poisson: 80000/s } }
                work: { exponential: 10ms }
                servers: { count: 1000, faults: [ { at: 5s, for: 15s, crash: 10 of all } ] }
                balancer: { policy: round-robin, count: %d, %s }
            """.formatted(client ? 10 : 100, registry.equals("none") ? "" : keys);
        Protocols protocols = Protocols.builtIn();
        spec = new ScenarioLoader(protocols)
                .load(new ScenarioText("benchmark", text), List.of())
                .scenario()
                .trial(protocols);
    }

    @Benchmark
    @OperationsPerInvocation(REQUESTS)
    public double requests(SimulatedEvents events) {
        return events.add(Trials.run(spec, 1, 1).record());
    }
}
