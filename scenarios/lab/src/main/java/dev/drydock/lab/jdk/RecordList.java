package dev.drydock.lab.jdk;

import dev.drydock.manifest.lint.LintJson;
import dev.drydock.manifest.place.PlaceJson;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Json;
import dev.drydock.report.JsonReport;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.trial.TrialSpec;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Writes the file that {@link Records} reads: every record, enum and sealed type that scenario files describe or that
 * the page writes as JSON or passes between its workers, and what they consist of.
 *
 * <p>Below the line of a record are those of its components: name, type, and the values of {@link About}, {@link
 * Range} and {@link Json}. The annotations of a type have a line of the same form.
 */
public final class RecordList {
    private final Deque<Class<?>> open = new ArrayDeque<>();
    private final Set<String> seen = new TreeSet<>();
    private final List<String> rows = new ArrayList<>();

    private RecordList() {}

    /**
     * Writes the file.
     *
     * @param jars Drydock's own, or folders of classes, in which the types are found by their annotations
     * @param classes folder of classes, for the file
     */
    public static void write(List<Path> jars, Path classes) throws IOException {
        RecordList list = new RecordList();
        list.visit(Scenario.class);
        // What a trial is made of; queueing theory looks for features that it does not cover.
        list.visit(TrialSpec.class);
        list.visit(CheckedTrial.class);
        List.of(JsonReport.class, LintJson.Problems.class, PlaceJson.Input.class)
                .forEach(list::visit);
        Protocols all = Protocols.builtIn();
        all.withExamples().values().forEach(each -> list.visit(each.defaults().getClass()));
        all.policies().values().forEach(each -> list.visit(each.defaults().getClass()));
        all.placements().values().forEach(each -> list.visit(each.defaults().getClass()));
        all.leaderPolicies().values().forEach(each -> list.visit(each.defaults().getClass()));
        all.orchestrators().values().forEach(each -> list.visit(each.defaults().getClass()));
        String about = About.class.descriptorString();
        ClassPath.visit(jars, (name, file) -> {
            if (name.endsWith(".class")
                    && new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(about)) {
                list.visit(named(name.replaceFirst("\\.class$", "").replace('/', '.')));
            }
        });
        while (!list.open.isEmpty()) {
            list.describe(list.open.remove());
        }
        ClassPath.write(classes, Records.FILE, String.join("\n", list.rows));
    }

    private static Class<?> named(String name) {
        try {
            return Class.forName(name, false, RecordList.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType outer) {
            for (Type inner : outer.getActualTypeArguments()) {
                visit(inner);
            }
        } else if (type instanceof Class<?> plain
                && (plain.isRecord() || plain.isSealed() || plain.isEnum())
                && plain.getName().startsWith("dev.drydock.")
                && seen.add(plain.getName())) {
            open.add(plain);
        }
    }

    private void describe(Class<?> type) {
        if (type.isAnnotationPresent(About.class) || type.isAnnotationPresent(Json.class)) {
            row(Records.ABOUT, type.getName(), type);
        }
        for (Class<?> kind : type.getInterfaces()) {
            visit(kind);
        }
        if (type.isSealed() && !type.isEnum()) {
            List<Class<?>> permitted = List.of(type.getPermittedSubclasses());
            permitted.forEach(this::visit);
            row(
                    Records.SEALED,
                    type.getName(),
                    permitted.stream().map(Class::getName).collect(Collectors.joining(",")));
        } else if (type.isRecord()) {
            row(Records.RECORD, type.getName());
            for (RecordComponent component : type.getRecordComponents()) {
                visit(component.getGenericType());
                row(
                        component.getName(),
                        component.getGenericType().getTypeName().replace(" ", ""),
                        component);
            }
        }
    }

    private void row(String name, String type, AnnotatedElement element) {
        About about = element.getAnnotation(About.class);
        Range range = element.getAnnotation(Range.class);
        Json json = element.getAnnotation(Json.class);
        row(
                name,
                type,
                about == null ? "" : about.value(),
                about == null ? "" : about.key(),
                about == null ? "" : about.byDefault(),
                about == null ? "" : about.example(),
                about == null ? "" : about.unit().name(),
                range == null
                        ? ""
                        : DoubleStream.of(range.min(), range.max(), range.above(), range.below())
                                .mapToObj(end -> Double.isInfinite(end) ? Annotated.UNLIMITED : Double.toString(end))
                                .collect(Collectors.joining(",")),
                json == null ? "" : Annotated.cell(json));
    }

    private void row(String... cells) {
        rows.add(Arrays.stream(cells).map(cell -> cell.replaceAll("\\s+", " ")).collect(Collectors.joining("\t")));
    }
}
