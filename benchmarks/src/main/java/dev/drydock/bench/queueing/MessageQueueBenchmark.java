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
 * Measures how many messages one core simulates in a second, in complete trials with their measures and laws. The heap has 512 MB.
 * The policy {@code round-robin} pushes the same requests, for comparison.
 *
 * <pre>
 *   java -jar benchmarks/target/benchmarks.jar MessageQueueBenchmark
 * </pre>
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
        value = 1,
        jvmArgs = {"-Xms512m", "-Xmx512m", "-XX:+UseSerialGC"})
public class MessageQueueBenchmark {
    private static final int FLOWING = 2_400_000;
    private static final int WAITING = 10_000_000;

    /** 100 consumers at a load of 0.8. */
    @State(Scope.Thread)
    public static class Flow {
        @Param({"rabbitmq", "kafka", "round-robin"})
        String policy;

        private TrialSpec spec;

        @Setup
        public void load() throws Mistakes {
            spec = trial("""
                duration: 300s
                services:
                  api:
                    traffic: { arrivals: { poisson: 8000/s } }
                    work: { exponential: 10ms }
                    servers: { count: 100 }
                    balancer: { policy: { %s } }
                """.formatted(settings(policy)));
        }
    }

    /** Ten million messages, which wait until 100 consumers have handled them all. */
    @State(Scope.Thread)
    public static class Backlog {
        @Param({"rabbitmq", "kafka"})
        String broker;

        private TrialSpec spec;

        @Setup
        public void load() throws Mistakes {
            spec = trial("""
                duration: 1200s
                queues:
                  orders: { %s, backlog: %d, consumers: { count: 100, work: { exponential: 10ms } } }
                """.formatted(settings(broker), WAITING));
        }
    }

    private static String settings(String policy) {
        return switch (policy) {
            case "rabbitmq" -> "rabbitmq: { prefetch: 10 }";
            case "kafka" -> "kafka: { partitions: 200 }";
            default -> policy + ": {}";
        };
    }

    private static TrialSpec trial(String text) throws Mistakes {
        Protocols protocols = Protocols.builtIn();
        return new ScenarioLoader(protocols)
                .load(new ScenarioText("benchmark", "scenario: A queue\n" + text), List.of())
                .scenario()
                .trial(protocols);
    }

    @Benchmark
    @OperationsPerInvocation(FLOWING)
    public double flow(Flow flow, SimulatedEvents events) {
        return events.add(Trials.run(flow.spec, 1, 1).record());
    }

    @Benchmark
    @OperationsPerInvocation(WAITING)
    public double backlog(Backlog backlog, SimulatedEvents events) {
        return events.add(Trials.run(backlog.spec, 1, 1).record());
    }
}
