package dev.drydock.cli.bench;

import dev.drydock.protocol.text.CountText;
import dev.drydock.regression.Build;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Description of the machine for results. */
final class BenchMachine {
    private static final Path PROCESSORS = Path.of("/proc/cpuinfo");

    private BenchMachine() {}

    /** Describes the processor and a Java, such as {@code AMD EPYC, 2 cores, JDK 25.0.1}. */
    static String name(BenchmarkJava java) {
        int cores = Runtime.getRuntime().availableProcessors();
        return processor().orElse(System.getProperty("os.arch")) + ", " + CountText.of(cores, "core") + ", JDK "
                + java.version();
    }

    /**
     * Returns the Java for the JMH benchmarks of some builds: that of {@code -jvm}, or else the project's.
     *
     * @param wanted a version to prefer
     */
    static BenchmarkJava java(BenchFlags flags, List<Build> builds, OptionalInt wanted, Consumer<String> notes) {
        return flags.value("jvm")
                .map(BenchmarkJava::named)
                .orElseGet(() -> BenchmarkJava.ofProject(builds, wanted, notes));
    }

    private static Optional<String> processor() {
        try (Stream<String> lines = Files.lines(PROCESSORS)) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip().replaceAll("\\s+", " "))
                    .filter(name -> !name.isEmpty())
                    .findFirst();
        } catch (IOException | java.io.UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
