package dev.drydock.regression.counts;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.FolderLock;
import dev.drydock.record.files.Gzip;
import dev.drydock.record.files.PendingFile;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.counts.CountFinding.Broken;
import dev.drydock.regression.counts.CountFinding.Changed;
import dev.drydock.regression.counts.CountFinding.Gone;
import dev.drydock.regression.counts.CountFinding.New;
import dev.drydock.regression.counts.CountFinding.NotChecked;
import dev.drydock.regression.counts.CountFinding.Same;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The counts that were accepted, as a file of JSON with one benchmark a line:
 *
 * <pre>{@code
 * {"jdk": 25, "counts": [
 * {"benchmark":"org.example.MapStep.steps","params":{"size":"1000"},"counts":{"bytes":216},"meanBytes":216,"withoutJmh":true},
 * {"scenario":"leader-partition","counts":{"bytes":111385552,"events":169766}}
 * ]}
 * }</pre>
 *
 * @param jdk the major version of the Java that ran the benchmarks; others allocate differently
 */
public record AcceptedCounts(int jdk, List<Counted> all) {
    private static final String WITHOUT_JMH = "withoutJmh";
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    public AcceptedCounts {
        all = all.stream().sorted().toList();
    }

    /**
     * Reads a file.
     *
     * @throws InputException if it does not exist or contains something else
     */
    public static AcceptedCounts read(Path file) {
        try (InputStream in = Gzip.open(file)) {
            JsonNode tree = MAPPER.readTree(in.readAllBytes());
            List<Counted> all = new ArrayList<>();
            ScenarioPaths paths = ScenarioPaths.of(file);
            for (JsonNode line : tree.required("counts")) {
                all.add(counted(line, paths));
            }
            return new AcceptedCounts(tree.required("jdk").asInt(), all);
        } catch (JacksonException e) {
            String where = e.getLocation() == null || e.getLocation().getLineNr() < 1
                    ? ""
                    : " at line " + e.getLocation().getLineNr();
            throw new InputException(file + " must be a file written by --accept, but contains something else" + where
                    + "; restore it, or delete it and use --accept again");
        } catch (IOException e) {
            throw new InputException("cannot read " + file + ": " + e.getMessage());
        }
    }

    private static Counted counted(JsonNode line, ScenarioPaths paths) {
        boolean scenario = line.has("scenario");
        Map<String, String> params = new TreeMap<>();
        line.path("params")
                .properties()
                .forEach(each -> params.put(each.getKey(), each.getValue().asString()));
        TreeMap<String, Double> exact = new TreeMap<>();
        line.required("counts")
                .properties()
                .forEach(each -> exact.put(each.getKey(), each.getValue().asDouble()));
        TreeSet<String> varying = new TreeSet<>();
        line.path("varying").forEach(name -> varying.add(name.asString()));
        return new Counted(
                paths.read(new Benchmark(
                        line.required(scenario ? "scenario" : "benchmark").asString(),
                        scenario ? Benchmark.SCENARIO : "",
                        new TreeMap<>(params))),
                new Counts(
                        exact,
                        varying,
                        line.has(Counts.MEAN_BYTES)
                                ? OptionalDouble.of(line.get(Counts.MEAN_BYTES).asDouble())
                                : OptionalDouble.empty(),
                        !scenario && !line.has(WITHOUT_JMH)));
    }

    /**
     * Applies findings about these counts to what their file has now, which another run may have changed in the meantime.
     *
     * @throws InputException if that run used another version of Java
     */
    public void accept(Path file, List<CountFinding> findings, int jdkNow) throws IOException {
        FolderLock lock = FolderLock.of(FileTree.real(file).getParent());
        try (lock) {
            AcceptedCounts now = Files.exists(file) ? read(file) : new AcceptedCounts(jdkNow, List.of());
            if (now.jdk != jdk && now.jdk != jdkNow) {
                throw new InputException("another run has just accepted counts for JDK " + now.jdk + " in " + file
                        + ", and this is JDK " + jdkNow + ": use a separate file for each JDK");
            }
            List<CountFinding> current = findings.stream()
                    .filter(each ->
                            !(each instanceof Same) || now.of(each.benchmark()).equals(of(each.benchmark())))
                    .toList();
            AcceptedCounts next = now.accepting(current, jdkNow);
            if (Files.exists(file) || !next.all.isEmpty()) {
                next.write(file);
            }
        }
    }

    /** Writes the file atomically. A link stays, and its target is replaced. A compressed file stays compressed. */
    public void write(Path file) {
        StringBuilder text = new StringBuilder("{\"jdk\": " + jdk + ", \"counts\": [\n");
        ScenarioPaths paths = ScenarioPaths.of(file);
        for (int i = 0; i < all.size(); i++) {
            text.append(line(all.get(i), paths)).append(i < all.size() - 1 ? ",\n" : "\n");
        }
        text.append("]}\n");
        byte[] plain = text.toString().getBytes(StandardCharsets.UTF_8);
        try {
            Path target = Files.isSymbolicLink(file) ? file.toRealPath() : file;
            byte[] content = Files.isRegularFile(target) && Gzip.isCompressed(target) ? compressed(plain) : plain;
            PendingFile.write(target, out -> out.write(content));
        } catch (IOException e) {
            throw new InputException(
                    file + " must be a file or a link to one, but it leads nowhere; remove the link", e);
        }
    }

    private static byte[] compressed(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    private static String line(Counted counted, ScenarioPaths paths) {
        Map<String, Object> line = new LinkedHashMap<>();
        Benchmark benchmark = paths.written(counted.benchmark());
        line.put(counted.isScenario() ? "scenario" : "benchmark", benchmark.name());
        if (!benchmark.params().isEmpty()) {
            line.put("params", benchmark.params());
        }
        Map<String, Number> exact = new LinkedHashMap<>();
        counted.counts().exact().forEach((name, value) -> exact.put(name, shortest(value)));
        line.put("counts", exact);
        if (!counted.counts().varying().isEmpty()) {
            line.put("varying", counted.counts().varying());
        }
        counted.counts().meanBytes().ifPresent(bytes -> line.put(Counts.MEAN_BYTES, shortest(bytes)));
        if (!counted.isScenario() && !counted.counts().withJmh()) {
            line.put(WITHOUT_JMH, true);
        }
        return MAPPER.writeValueAsString(line);
    }

    private static Number shortest(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) {
            return (long) value;
        }
        return value;
    }

    /**
     * Returns the counts that are valid on a version of Java: on another one, all but the bytes.
     *
     * @param ignored whether a check should skip such bytes, instead of asking for new ones
     */
    AcceptedCounts on(int otherJdk, boolean ignored) {
        return jdk == otherJdk
                ? this
                : new AcceptedCounts(
                        otherJdk,
                        all.stream()
                                .map(each -> new Counted(
                                        each.benchmark(), each.counts().withoutBytes(ignored)))
                                .toList());
    }

    /**
     * Returns the counts updated with these findings: new and changed counts replace the old ones, missing benchmarks
     * are removed. Of several lines for one benchmark, the first stays.
     */
    public AcceptedCounts accepting(List<CountFinding> findings, int jdkNow) {
        Map<Benchmark, Counts> counts = new LinkedHashMap<>();
        on(jdkNow, false).all.forEach(each -> counts.putIfAbsent(each.benchmark(), each.counts()));
        for (CountFinding finding : findings) {
            Benchmark benchmark = Counted.withoutMode(finding.benchmark());
            switch (finding) {
                case Changed changed -> counts.put(benchmark, changed.now());
                case New fresh -> counts.put(benchmark, fresh.now());
                case Gone gone -> counts.remove(benchmark);
                case Same same -> counts.put(benchmark, same.before());
                case NotChecked unchecked -> {}
                case Broken broken -> {}
            }
        }
        List<Counted> now = new ArrayList<>();
        counts.forEach((benchmark, each) -> now.add(new Counted(benchmark, each)));
        return new AcceptedCounts(jdkNow, now);
    }

    /** Accepted counts of a benchmark. */
    public Optional<Counts> of(Benchmark benchmark) {
        Benchmark sought = Counted.withoutMode(benchmark);
        return all.stream()
                .filter(each -> each.benchmark().equals(sought))
                .map(Counted::counts)
                .findFirst();
    }
}
