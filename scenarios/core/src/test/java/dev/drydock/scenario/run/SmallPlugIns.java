package dev.drydock.scenario.run;

import dev.drydock.engine.Timer;
import dev.drydock.protocol.About;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.Track;
import dev.drydock.record.course.Recording;
import dev.drydock.sim.measure.Part;
import dev.drydock.trial.Assembly;
import dev.drydock.trial.PartProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Plug-ins for {@link PlugInsTest}; Drydock knows none of them. */
public final class SmallPlugIns {
    private SmallPlugIns() {}

    public record Ticking(
            @About("Time between two ticks.") Duration every,
            @About("Name of its measure.") String measure,
            @About("Value of each tick.") double worth) {}

    /** A block of scenario files, its part of a trial, a measure, and a curve over time. */
    public static final class Metronome implements PartProvider<Ticking> {
        @Override
        public String key() {
            return "metronome";
        }

        @Override
        public String summary() {
            return "Ticks.";
        }

        @Override
        public Ticking defaults() {
            return new Ticking(Duration.ofSeconds(1), "ticks", 1);
        }

        @Override
        public List<Measure> measures() {
            return List.of(Measure.count("ticks", "Ticks", "Number of ticks."));
        }

        @Override
        public Part create(Ticking options, Assembly trial) {
            long every = options.every().toNanos();
            List<Double> counts = new ArrayList<>();
            return new Part() {
                private final Timer timer = trial.simulation().timer(this::tick);

                private void tick() {
                    counts.add(counts.size() + 1.0);
                    start();
                }

                @Override
                public void start() {
                    timer.arm(every);
                }

                @Override
                public void markEnd() {
                    timer.cancel();
                }

                @Override
                public void measure(Map<String, Double> measures) {
                    measures.put(
                            options.measure(), options.worth() == 0 ? Double.NaN : options.worth() * counts.size());
                }

                @Override
                public void record(Recording recording) {
                    recording.add(new Track("ticked", "Ticks so far", Measure.Unit.COUNT, "", every, counts));
                }
            };
        }
    }

    /** A section with every kind of block. */
    public static final class Busiest implements SectionProvider {
        @Override
        public String name() {
            return "busiest";
        }

        @Override
        public String title() {
            return "The busiest server";
        }

        @Override
        public List<Block> blocks(RunRecord run) {
            List<ServerLoad> loads =
                    run.variants().getFirst().trials().getFirst().loads();
            ServerLoad first = loads.getFirst();
            Cell busy = Cell.of(0.25, Measure.Unit.SHARE).withBars(List.of(new Cell.Bar(first.server(), 0.25)));
            return List.of(
                    new Block.Sentence("One of " + loads.size() + " servers <works> most."),
                    new Block.Table(
                            List.of(Column.text("server"), Column.number("busy").ifItFits()),
                            List.of(List.of(Cell.of(first.server()).withMark(), busy))),
                    new Block.Note("Of trial 1."),
                    new Block.Heading("Over time"),
                    new Block.Figure(
                            new Block.Figure.Axis("Time", Measure.Unit.NANOSECONDS),
                            new Block.Figure.Axis("Queue", Measure.Unit.COUNT),
                            List.of(new Block.Figure.Curve(
                                    first.server(),
                                    List.of(new Block.Figure.Point(0, 1), new Block.Figure.Point(1e9, 2.5))))),
                    new Block.More(List.of(new Block.Item(
                            "Add a server", Block.Item.Level.WARNING, List.of(new Block.Code("count: 4"))))));
        }
    }

    /** A section that fails, or that is far too large if the scenario's title says so. */
    public static final class Faulty implements SectionProvider {
        @Override
        public String name() {
            return "faulty";
        }

        @Override
        public String title() {
            return "Faulty";
        }

        @Override
        public List<Block> blocks(RunRecord run) {
            if (run.title().equals("large")) {
                return Collections.nCopies(200_001, new Block.Note("Again."));
            }
            throw new IllegalStateException("no luck");
        }
    }
}
