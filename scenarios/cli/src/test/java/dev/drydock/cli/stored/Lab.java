package dev.drydock.cli.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A folder with a scenario and two builds of a plug-in, in which tests make runs. */
public record Lab(Path folder) {
    private static final String SCENARIO = """
            scenario: My policy
            duration: 2s
            measure: { trials: 8, warmup: 0s }
            services:
              api:
                traffic: { arrivals: { poisson: 80/s } }
                work: { exponential: 10ms }
                servers: { count: 2 }
                balancer: { policy: mine }
            """;

    public record None() {}

    /** The policy {@code mine}, which takes turns between the servers. */
    public static class Even implements PolicyProvider<None> {
        @Override
        public String name() {
            return "mine";
        }

        @Override
        public String summary() {
            return "A policy under development.";
        }

        @Override
        public String source() {
            return "A test.";
        }

        @Override
        public None defaults() {
            return new None();
        }

        int servers() {
            return 2;
        }

        @Override
        public Policy create(None options, Setup setup) {
            int used = servers();
            return new Policy() {
                private int picks;

                @Override
                public void servers(Servers servers, long now) {}

                @Override
                public int pick(Request request, Context context) {
                    return picks++ % used;
                }
            };
        }
    }

    /** Another build of it, which uses only one server. */
    public static final class Lopsided extends Even {
        @Override
        int servers() {
            return 1;
        }
    }

    Path write(String name, String text) throws IOException {
        Path file = folder.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Returns a build of the plug-in {@code mine}. */
    Path plugin(Class<?> build) throws IOException {
        String name = build.getSimpleName() + "/mine";
        write(name + "/META-INF/services/" + PolicyProvider.class.getName(), build.getName());
        return folder.resolve("project").resolve(name);
    }

    /** Runs the scenario with a build of the plug-in, and returns the folder of the run. */
    Path run(String name, Class<?> build, Object... options) throws IOException {
        Path out = folder.resolve(name);
        Stream<Object> usual =
                Stream.of("run", write("s.yaml", SCENARIO), "--plugin", plugin(build), "--out", out, "--no-report");
        Done done = Done.drydock(Stream.concat(usual, Stream.of(options)).toArray());
        assertThat(done.status()).as(done.err()).isLessThan(2);
        return out;
    }

    /** Leaves in the folder of a run only what earlier versions wrote. */
    static void asOfEarlierVersion(Path run) throws IOException {
        FileTree.remove(run.resolve("inputs"));
        Files.delete(run.resolve(RunFolder.TRIALS));
        Files.delete(run.resolve(RunFolder.STORED_TRIALS));
    }

    /** Returns a text without its line breaks. */
    static String flat(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
