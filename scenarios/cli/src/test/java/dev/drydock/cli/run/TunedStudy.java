package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.protocol.balance.PolicyProvider;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;

/**
 * A scenario whose second variant uses a plug-in. That reads a resource in its jar, and two files that no digest covers.
 * It is compiled here, because a class of the tests would not see the resources of a jar.
 */
final class TunedStudy {
    /** A hidden file that changes every trial of the plug-in's variant. */
    static final String PLAIN = "plain.txt";

    /** A hidden file that, like the resource, changes only some of those trials, and not the first. */
    static final String SUBTLE = "subtle.txt";

    private static final String SOURCE = """
            import dev.drydock.protocol.balance.*;
            import java.io.*;
            import java.nio.file.*;

            public final class Tuned implements PolicyProvider<Tuned.Options> {
                public record Options() {}
                public String name() { return "tuned"; }
                public String summary() { return "One of the first servers."; }
                public String source() { return "A test."; }
                public Options defaults() { return new Options(); }

                public Policy create(Options options, Setup setup) {
                    try (InputStream in = Tuned.class.getResourceAsStream("/META-INF/tuned.txt")) {
                        String[] lines = new String(in.readAllBytes(), "UTF-8").split("\\n");
                        int always = Integer.parseInt(Files.readString(Path.of(lines[1], "plain.txt")));
                        int sometimes = Integer.parseInt(lines[0])
                                + Integer.parseInt(Files.readString(Path.of(lines[1], "subtle.txt")));
                        return new Policy() {
                            int used;

                            public void servers(Servers servers, long now) {}

                            public int pick(Request request, Context context) {
                                if (used == 0) {
                                    used = always + (context.random().nextInt(2) == 0 ? sometimes : 0);
                                }
                                return context.random().nextInt(used);
                            }
                        };
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
            """;

    private static final Map<String, byte[]> CLASSES = new TreeMap<>();

    private final Path folder;

    TunedStudy(Path folder) throws IOException {
        this.folder = folder;
        compile(folder);
        rate(60);
        work(8);
        hide(PLAIN, 1);
        hide(SUBTLE, 0);
    }

    private static synchronized void compile(Path folder) throws IOException {
        if (!CLASSES.isEmpty()) {
            return;
        }
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Path source = Files.writeString(folder.resolve("Tuned.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                contract(),
                                "-d",
                                classes.toString(),
                                source.toString()))
                .isZero();
        try (Stream<Path> files = Files.list(classes)) {
            for (Path file : files.toList()) {
                CLASSES.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
    }

    private static String contract() {
        try {
            return Path.of(PolicyProvider.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    void rate(int perSecond) throws IOException {
        Files.writeString(folder.resolve("x.yaml"), """
                scenario: x
                duration: 500ms
                services:
                  api:
                    traffic: { arrivals: { poisson: %d/s } }
                    work: { empirical: work.csv }
                    servers: { count: 9 }
                    balancer: { policy: [random, tuned] }
                measure: { trials: 4 }
                """.formatted(perSecond));
    }

    void work(int millis) throws IOException {
        Files.writeString(folder.resolve("work.csv"), "latency_ms\n2\n" + millis + "\n");
    }

    void hide(String file, int servers) throws IOException {
        Files.writeString(folder.resolve(file), Integer.toString(servers));
    }

    /** Returns the plug-in with this number in its resource. */
    Path jar(int servers) throws IOException {
        return jar("n" + servers + ".jar", servers, "Created-By: a test");
    }

    /** Like the other method, with a name and a line of its manifest. A name must always get the same content. */
    Path jar(String name, int servers, String attribute) throws IOException {
        Path jar = folder.resolve(name);
        if (Files.exists(jar)) {
            return jar;
        }
        Map<String, byte[]> files = new TreeMap<>(CLASSES);
        Map.of(
                        "META-INF/MANIFEST.MF",
                        "Manifest-Version: 1.0\n" + attribute + "\n",
                        "META-INF/services/" + PolicyProvider.class.getName(),
                        "Tuned",
                        "META-INF/tuned.txt",
                        servers + "\n" + folder)
                .forEach((file, text) -> files.put(file, text.getBytes(StandardCharsets.UTF_8)));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return jar;
    }

    /** Returns the arguments of a run. */
    Object[] command(List<Path> jars, Object... options) {
        List<Object> words = new ArrayList<>(List.of("run", folder.resolve("x.yaml"), "--no-report"));
        jars.forEach(jar -> words.addAll(List.of("--plugin", jar)));
        words.addAll(List.of(options));
        return words.toArray();
    }

    /** Runs it into a folder of this name. */
    Done run(String out, List<Path> jars, Object... options) {
        return Done.drydock(command(
                jars,
                Stream.concat(Stream.of("--out", folder.resolve(out)), Stream.of(options))
                        .toArray()));
    }
}
