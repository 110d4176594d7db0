package dev.drydock.cli.run;

import dev.drydock.engine.Timer;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.MeasuredTrial;
import dev.drydock.record.Track;
import dev.drydock.record.course.Recording;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.service.Services;
import dev.drydock.trial.Assembly;
import dev.drydock.trial.PartProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Plug-ins for tests of the command line. */
public final class PlugIns {
    private PlugIns() {}

    /** Returns a folder for {@code --plugin} that names these providers. */
    public static Path folder(Path parent, Class<?>... providers) throws IOException {
        Path folder = Files.createTempDirectory(parent, "plugin");
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        for (Class<?> provider : providers) {
            Files.writeString(
                    services.resolve(provider.getInterfaces()[0].getName()),
                    provider.getName() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        return folder;
    }

    public record None() {}

    /** A protocol whose nodes count their boots and do nothing else. */
    public static final class Idle implements ProtocolProvider<String, Message, None> {
        @Override
        public String name() {
            return "idle";
        }

        @Override
        public String summary() {
            return "Does nothing.";
        }

        @Override
        public None defaults() {
            return new None();
        }

        @Override
        public Protocol<String, Message> create(None options) {
            return new Protocol<>() {
                @Override
                public String start(Start start, Effects<Message> effects) {
                    effects.count("boots", 1);
                    return "";
                }

                @Override
                public String step(String state, Input<Message> input, Effects<Message> effects) {
                    return state;
                }
            };
        }

        @Override
        public List<Invariant<String>> invariants() {
            return List.of(new Invariant<>() {
                @Override
                public String name() {
                    return "Harmless";
                }

                @Override
                public Optional<String> started(NodeId node, String state) {
                    return Optional.empty();
                }

                @Override
                public Optional<String> stepped(NodeId node, String before, String after) {
                    return Optional.empty();
                }
            });
        }
    }

    public static final class Boots implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.count("boots", "Boots", "Number of starts of nodes.");
        }
    }

    public record Looking(
            @About("Number of servers looked at for each pick.")
            int looks) {}

    /** A policy that always picks the first server, and counts its looks. */
    public static final class First implements PolicyProvider<Looking> {
        @Override
        public String name() {
            return "first";
        }

        @Override
        public String summary() {
            return "The first server.";
        }

        @Override
        public String source() {
            return "A test.";
        }

        @Override
        public Looking defaults() {
            return new Looking(1);
        }

        @Override
        public Policy create(Looking options, Setup setup) {
            return new Policy() {
                @Override
                public void servers(Servers servers, long now) {}

                @Override
                public int pick(Request request, Context context) {
                    context.count("looks", options.looks());
                    return 0;
                }
            };
        }
    }

    public static final class Looks implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.rate("looks", "Looks at servers", "Servers looked at per second.")
                    .preferring(Measure.Better.LOWER)
                    .phrased("rate of looks")
                    .ranked(75);
        }
    }

    public static final class Negative implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.share("negative", "Negative", "Wrong.");
        }

        @Override
        public OptionalDouble value(MeasuredTrial trial) {
            return OptionalDouble.of(-1);
        }
    }

    public static final class Taken implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.share("errors", "Errors", "Again.");
        }
    }

    public record Scraping(
            @About("Time between two samples.") Duration every) {}

    /** A part that samples the requests in flight. */
    public static final class Scraper implements PartProvider<Scraping> {
        @Override
        public String key() {
            return "scraper";
        }

        @Override
        public String summary() {
            return "Samples the requests in flight.";
        }

        @Override
        public Scraping defaults() {
            return new Scraping(Duration.ofSeconds(1));
        }

        @Override
        public List<Measure> measures() {
            return List.of(Measure.count("scrapes", "Scrapes", "Number of samples."));
        }

        @Override
        public Part create(Scraping options, Assembly trial) {
            Services services = trial.part(Services.class).orElseThrow();
            long every = options.every().toNanos();
            List<Double> samples = new ArrayList<>();
            return new Part() {
                private final Timer timer = trial.simulation().timer(this::sample);

                private void sample() {
                    samples.add((double) services.underWay());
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
                    measures.put("scrapes", (double) samples.size());
                }

                @Override
                public void record(Recording recording) {
                    recording.add(new Track("scraped", "Scraped requests", Measure.Unit.COUNT, "", every, samples));
                }
            };
        }
    }

    /** Has a name that Drydock took later, and no traits of its own. */
    public static final class Cpu implements MeasureProvider {
        @Override
        public Measure measure() {
            return new Measure("cpu", Measure.Unit.NANOSECONDS, Measure.Better.LOWER, "Time spent on picks.");
        }

        @Override
        public OptionalDouble value(MeasuredTrial trial) {
            return OptionalDouble.of(7e6);
        }
    }

    /** Looks like the measure of a workload. */
    public static final class CacheThrottled implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.count("cache.throttled", "Delayed lookups", "Lookups that had to wait.");
        }

        @Override
        public OptionalDouble value(MeasuredTrial trial) {
            return OptionalDouble.of(12);
        }
    }

    /** Has no value, where Drydock's own measure has one. */
    public static final class Hottest implements MeasureProvider {
        @Override
        public Measure measure() {
            return Measure.count("machines.cpu.max", "Hottest processor", "In degrees.");
        }
    }
}
