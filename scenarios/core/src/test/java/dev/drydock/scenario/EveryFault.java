package dev.drydock.scenario;

import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.trial.TrialSpec;
import java.util.List;
import java.util.stream.Stream;

/** Every kind of fault of nodes, as an entry of {@code faults}. {@code EveryFaultTest} fails if a kind is missing. */
public final class EveryFault {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

    /** Faults of a group of three, each from 500 ms on. The first key of each names its kind. */
    private static final List<String> PLANNED = List.of(
            "crash: n2, at: 500ms, for: 100ms",
            "crash: n2, torn: true, at: 500ms, for: 100ms",
            "crash: n2, wipe: true, at: 500ms, for: 100ms",
            "restart: n2, at: 500ms",
            "rollingRestart: all, from: 500ms, every: 50ms, for: 30ms",
            "partition: [[n2]], at: 500ms, for: 100ms",
            "split: [majority], at: 500ms, for: 100ms",
            "isolate: n2, at: 500ms, for: 100ms",
            "oneWay: { from: n2, to: others }, at: 500ms, for: 100ms",
            "topology: isolated-leader, at: 500ms, for: 100ms",
            "pause: n2, from: 500ms, every: 100ms, until: 700ms, for: 50ms",
            "slow: n2, at: 500ms, for: 100ms",
            "slowDisk: n2, at: 500ms, for: 100ms",
            "fullDisk: n2, at: 500ms, for: 100ms",
            "lyingDisk: n2, at: 500ms",
            "corrupt: n2, at: 500ms",
            "clock: all, jump: 1s, drift: 100000ppm, at: 500ms",
            "network: { slower: 3 }, at: 500ms, for: 100ms",
            "network: { loss: 30% }, at: 500ms, for: 100ms");

    private EveryFault() {}

    /** Returns the planned faults, without braces. */
    public static Stream<String> planned() {
        return PLANNED.stream();
    }

    /** Returns the planned faults and one entry for each kind of random fault, without braces. */
    public static Stream<String> all() {
        return Stream.concat(planned(), Stream.of(RandomFault.values()).map(EveryFault::random));
    }

    /** Returns an entry that draws faults of one kind. */
    public static String random(RandomFault kind) {
        return "random: [" + kind.text() + "], from: 400ms, every: 20ms, lasting: 100ms, until: 700ms";
    }

    /** Returns the records below a sealed type. */
    public static Stream<Class<?>> kindsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(EveryFault::kindsOf)
                : Stream.of(type);
    }

    /** Returns the trial of a short scenario with these lines. */
    public static TrialSpec trial(String... lines) {
        String text = "scenario: every fault\nduration: 1400ms\nmeasure: { warmup: 0s }\n" + String.join("\n", lines);
        return LOADER.load(new ScenarioText("test", text), List.of()).scenario().trial(PROTOCOLS);
    }
}
