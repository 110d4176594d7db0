package dev.drydock.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Starts Spark's programs and an installation of this build of Drydock, and kills whatever is left of them. */
final class Programs implements AutoCloseable {
    private static final Path MODULE = Path.of("").toAbsolutePath();
    private static final Path BUILD = MODULE.resolve("target");
    private static final Path SPARK_HOME = BUILD.resolve("spark");
    private static final String JAVA_HOME = System.getProperty("java.home");

    /** These processes do little but start, so verifying and compiling their classes would take much of their time. */
    private static final String CHEAP = "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 -XX:-UsePerfData"
            + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    private final Path folder;
    private final Path lib;
    private final String javaOptions;
    private final List<Process> started = new ArrayList<>();

    /** A process, and the file with all that it prints. */
    record Program(Process process, Path log) {
        String output() {
            try {
                return Files.readString(log);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Waits for a condition, and fails if the program ends before. */
        void await(String what, BooleanSupplier condition) {
            HangGuard.eventually(() -> condition.getAsBoolean() || !process.isAlive());
            assertThat(condition.getAsBoolean())
                    .as("%s; output:%n%s", what, output())
                    .isTrue();
        }

        /** Waits for the end, and returns the output. */
        String endsWith(int status) {
            await("its end", () -> !process.isAlive());
            assertThat(process.exitValue()).as(output()).isEqualTo(status);
            return output();
        }
    }

    Programs(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        this.lib = folder.resolve("drydock/lib");
        // Names are resolved from this file, so that no name server is asked.
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        this.javaOptions = CHEAP + " -Djdk.net.hosts.file=" + hosts + " -Djava.io.tmpdir="
                + Files.createDirectory(folder.resolve("tmp"));
        install();
    }

    private void install() throws IOException {
        Path scenarios = MODULE.getParent();
        for (Path jar : Jars.in(scenarios.resolve("target/application"))) {
            copy(jar, lib);
        }
        copy(BUILD.resolve("drydock-spark.jar"), lib.resolve("spark"));
        copy(scenarios.resolve("cli/src/main/sh/start.sh"), lib);
        copy(scenarios.resolve("cli/src/main/sh/archive.sh"), lib);
        copy(scenarios.resolveSibling(".mvn/jdk.sh"), lib);
        copy(scenarios.resolve("packages/src/main/bin/drydock"), lib.resolveSibling("bin"));
    }

    private static void copy(Path file, Path to) throws IOException {
        Files.copy(file, Files.createDirectories(to).resolve(file.getFileName()));
    }

    /** Writes {@code spark-defaults.conf} for the programs that start from now on. */
    void defaults(String text) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("conf")).resolve("spark-defaults.conf"), text);
    }

    /** Starts Drydock's launcher in a folder. With {@code -Xshare}, it makes no archive of classes. */
    Program drydock(Path here, String arguments) throws IOException {
        return start(
                here,
                Map.of("DRYDOCK_JAVA_HOME", JAVA_HOME, "DRYDOCK_OPTS", "-Xshare:auto -Xmx600m " + javaOptions),
                List.of("sh", lib.resolveSibling("bin/drydock").toString()),
                arguments);
    }

    /** Starts Drydock with the class that {@code spark-submit} runs. */
    Program submit(Path here, String master, String arguments) throws IOException {
        return spark(
                here,
                Map.of(),
                "SparkSubmit",
                "--master " + master + " " + lib.resolve("spark/drydock-spark.jar") + " " + arguments);
    }

    /** Starts a master on ports that the system chooses. */
    Program master() throws IOException {
        return spark(
                Files.createDirectory(folder.resolve("master")),
                Map.of(),
                "master.Master",
                "--host 127.0.0.1 --port 0 --webui-port 0");
    }

    /** Starts a worker with one core, whose files are in a folder of this name. */
    Program worker(String name, String master, Map<String, String> environment) throws IOException {
        return spark(
                Files.createDirectory(folder.resolve(name)),
                environment,
                "worker.Worker",
                "--host 127.0.0.1 --port 0 --webui-port 0 --cores 1 --memory 1g --work-dir work " + master);
    }

    private Program spark(Path here, Map<String, String> more, String name, String arguments) throws IOException {
        Map<String, String> environment = new LinkedHashMap<>(more);
        environment.put("JAVA_HOME", JAVA_HOME);
        environment.put("SPARK_LOCAL_IP", "127.0.0.1");
        environment.put("SPARK_SCALA_VERSION", "2.13");
        // A worker passes this on to its executors.
        environment.put("JAVA_TOOL_OPTIONS", javaOptions + " -XX:+UseSerialGC");
        List<String> java = List.of(
                Path.of(JAVA_HOME, "bin", "java").toString(),
                "-Xmx600m",
                "-Dspark.master.rest.enabled=false",
                "-cp",
                SPARK_HOME.resolve("jars") + "/*",
                "org.apache.spark.deploy." + name);
        return start(here, environment, java, arguments);
    }

    private Program start(Path here, Map<String, String> environment, List<String> program, String arguments)
            throws IOException {
        Path log = folder.resolve(started.size() + ".log");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(program.stream(), Stream.of(arguments.split(" ", -1)))
                        .toList())
                .directory(here.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("SPARK_.*|DRYDOCK_.*|.*JAVA_.*OPTIONS"));
        builder.environment().put("SPARK_HOME", SPARK_HOME.toString());
        builder.environment().put("SPARK_CONF_DIR", folder.resolve("conf").toString());
        builder.environment().putAll(environment);
        started.add(builder.start());
        return new Program(started.getLast(), log);
    }

    /** Sends SIGKILL to a process and all that it has started. */
    static void kill(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        started.reversed().forEach(Programs::kill);
    }
}
