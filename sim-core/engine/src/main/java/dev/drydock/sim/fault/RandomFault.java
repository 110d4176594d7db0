package dev.drydock.sim.fault;

import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;

/** The kinds of faults that can be drawn at random, each with its ranges. */
public enum RandomFault {
    CRASH("crash", draw -> draw.upNode(node -> new Fault.Crash(node, false))),
    TORN("torn", draw -> draw.upNode(node -> new Fault.Crash(node, true))),
    PARTITION("partition", draw -> new Fault.Partition(List.of(draw.someNodes()))),
    ONE_WAY("oneWay", draw -> {
        NodeSelector some = draw.someNodes();
        NodeSelector others = new NodeSelector.Others();
        return draw.coin() ? new Fault.OneWay(some, others) : new Fault.OneWay(others, some);
    }),
    PARTIAL("topology", draw -> new Fault.PartialPartition(draw.oneOf(List.of(Partial.values())))),
    PAUSE("pause", draw -> new Fault.Pause(new NodeSelector.Any())),
    SLOW("slow", draw -> new Fault.Slow(draw.node(), draw.between(2, 50))),
    SLOW_DISK("slowDisk", draw -> new Fault.SlowDisk(draw.node(), draw.between(2, 50))),
    FULL_DISK("fullDisk", draw -> new Fault.FullDisk(draw.node())),
    CORRUPT("corrupt", draw -> draw.corruptibleNode(Fault.Corrupt::new)),
    CLOCK(
            "clock",
            draw -> new Fault.Clock(
                    draw.node(), draw.nanos(2_000_000_000), OptionalDouble.of(draw.between(-50_000, 50_000)))),
    LOSS("loss", draw -> new Fault.Network(draw.between(0.01, 0.3), 0, 0, 1)),
    DUPLICATE("duplicate", draw -> new Fault.Network(0, draw.between(0.01, 0.3), 0, 1)),
    REORDER("reorder", draw -> new Fault.Network(0, 0, draw.between(0.01, 0.5), 1));

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // A function without a state.
    final Function<FaultDraw, Fault> draw;

    RandomFault(String text, Function<FaultDraw, Fault> draw) {
        this.text = text;
        this.draw = draw;
    }

    /** Returns the name in scenario files, such as {@code slowDisk}. */
    public String text() {
        return text;
    }
}
