package dev.drydock.bench.live;

import dev.drydock.bench.live.LoadPlan.Way;
import dev.drydock.record.files.FileTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Measures how many writes per second a live Drydock group with Raft commits, compared with etcd, in one run on one
 * machine.
 *
 * <pre>
 *   java -cp benchmarks/target/benchmarks.jar dev.drydock.bench.live.EtcdRace \
 *       folder=. clients=1,16,128 bytes=100,1024 before=20 warm-up=5 seconds=10 rounds=3
 * </pre>
 *
 * <p>Further arguments are {@code etcd=/usr/bin/etcd}, {@code ways=DRYDOCK,ETCD_LEAN,ETCD,ETCD_JSON} and {@code
 * java=OPTION} (may be repeated; {@code NAME} in it is replaced by the node's name).
 *
 * <p>Both groups consist of three processes on loopback with their data on the same file system, and sync every write
 * at a majority before they answer. Both run the whole time; only one has load. The load is a separate process: a
 * number of clients in a closed loop, each writing values of the same length to its own key at the leader, over
 * persistent connections. Drydock is accessed by JSON over HTTP/1.1, with each write in a session, so that it is
 * executed exactly once. etcd is accessed in three ways, and the best counts: over gRPC with the Java library, over
 * gRPC with a minimal client, because the library uses as much processor time as etcd itself, and through its JSON
 * gateway with the client that Drydock gets. Drydock authenticates the frames between nodes; etcd does not by default.
 *
 * <p>Before the measurement, each group has load for {@code before} seconds in each way, so that the JVMs have compiled
 * their code and etcd's files have grown. The first {@code warm-up} seconds of each round do not count. Rounds of all
 * variants are interleaved; the table shows medians. Processor time per write is reported for the load and for the
 * group, because all of them share one machine.
 */
public final class EtcdRace {
    private final Map<String, String> settings;
    private final List<String> javaOptions;

    private EtcdRace(Map<String, String> settings, List<String> javaOptions) {
        this.settings = settings;
        this.javaOptions = javaOptions;
    }

    /** Runs the comparison. */
    public static void main(String... arguments) throws Exception {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "folder", ".",
                "clients", "1,16,128",
                "bytes", "100,1024",
                "before", "20",
                "warm-up", "5",
                "seconds", "10",
                "rounds", "3",
                "etcd", "/usr/bin/etcd",
                "ways", "DRYDOCK,ETCD_LEAN,ETCD,ETCD_JSON"));
        List<String> javaOptions = new ArrayList<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            if (parts.length == 2 && parts[0].equals("java")) {
                javaOptions.add(parts[1]);
            } else if (parts.length != 2 || settings.replace(parts[0], parts[1]) == null) {
                throw new IllegalArgumentException(
                        "an argument must be NAME=VALUE with a name of " + settings.keySet() + ", not " + argument);
            }
        }
        new EtcdRace(settings, javaOptions).run();
    }

    /** Returns the path of the JVM that runs this program. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private void run() throws Exception {
        Path folder = Files.createTempDirectory(Path.of(settings.get("folder")), "race");
        List<Way> ways = ways();
        try (Group ours = ways.contains(Way.DRYDOCK)
                        ? new DrydockGroup(Files.createDirectory(folder.resolve("drydock")), javaOptions)
                        : null;
                Group etcd = ways.equals(List.of(Way.DRYDOCK))
                        ? null
                        : new EtcdGroup(settings.get("etcd"), Files.createDirectory(folder.resolve("etcd")))) {
            warmUp(ours, etcd);
            System.out.println(String.format(
                    Locale.ROOT,
                    "%7s %7s %-10s %9s %9s %9s %8s %8s %8s %7s",
                    "clients",
                    "bytes",
                    "",
                    "writes/s",
                    "p50 us",
                    "p99 us",
                    "failures",
                    "load us",
                    "group us",
                    "ratio"));
            for (int bytes : numbers("bytes")) {
                for (int clients : numbers("clients")) {
                    race(ours, etcd, clients, bytes);
                }
            }
        } finally {
            FileTree.remove(folder);
        }
    }

    private List<Way> ways() {
        return List.of(settings.get("ways").split(",", -1)).stream()
                .map(Way::valueOf)
                .toList();
    }

    private int[] numbers(String name) {
        return List.of(settings.get(name).split(",", -1)).stream()
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private void warmUp(Group ours, Group etcd) throws Exception {
        int most = IntStream.of(numbers("clients")).max().orElseThrow();
        for (Way way : ways()) {
            Group group = way == Way.DRYDOCK ? ours : etcd;
            load(new LoadPlan(way, group.leader(), most, numbers("bytes")[0], numbers("before")[0], 1), group);
        }
    }

    private void race(Group ours, Group etcd, int clients, int bytes) throws Exception {
        Map<Way, List<LoadResult>> results = new EnumMap<>(Way.class);
        for (int round = 0; round < numbers("rounds")[0]; round++) {
            for (Way way : ways()) {
                Group group = way == Way.DRYDOCK ? ours : etcd;
                LoadPlan plan =
                        new LoadPlan(way, group.leader(), clients, bytes, numbers("warm-up")[0], numbers("seconds")[0]);
                results.computeIfAbsent(way, key -> new ArrayList<>()).add(load(plan, group));
            }
        }
        double best = results.entrySet().stream()
                .filter(entry -> entry.getKey() != Way.DRYDOCK)
                .mapToDouble(entry -> LoadResult.medians(entry.getValue()).perSecond())
                .max()
                .orElse(Double.NaN);
        results.forEach((way, rounds) -> print(way, clients, bytes, LoadResult.medians(rounds), best));
    }

    private static void print(Way way, int clients, int bytes, LoadResult seen, double best) {
        System.out.println(String.format(
                Locale.ROOT,
                "%7d %7d %-10s %,9.0f %,9.0f %,9.0f %8d %8.0f %8.0f %7.2f",
                clients,
                bytes,
                way,
                seen.perSecond(),
                seen.p50Micros(),
                seen.p99Micros(),
                seen.failures(),
                seen.loadMicros(),
                seen.groupMicros(),
                seen.perSecond() / best));
    }

    /** Runs one load process against a group. */
    private static LoadResult load(LoadPlan plan, Group group) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                java(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                RaceLoad.class.getName()));
        command.addAll(List.of(plan.arguments()));
        Path complaints = group.folder().resolve("load.txt");
        Process process =
                new ProcessBuilder(command).redirectError(complaints.toFile()).start();
        try (BufferedReader told = process.inputReader()) {
            require(told.readLine(), complaints);
            long used = group.processorNanos();
            LoadResult seen = LoadResult.of(require(told.readLine(), complaints));
            used = group.processorNanos() - used;
            return seen.withGroup(used / 1e3 / Math.max(1, seen.perSecond() * plan.seconds()));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static String require(String line, Path complaints) throws IOException {
        if (line == null) {
            throw new IOException("the load process ended early:\n" + Files.readString(complaints));
        }
        return line;
    }
}
