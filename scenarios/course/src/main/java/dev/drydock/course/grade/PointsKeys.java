package dev.drydock.course.grade;

import dev.drydock.course.grade.Check.Visibility;
import dev.drydock.course.grade.Points.Part;
import dev.drydock.course.grade.Points.Program;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads a rubric. */
final class PointsKeys {
    /** With the rest of both JVMs, this fits into 768 MB. */
    private static final long HEAP = 384L << 20;

    private static final long LEAST_HEAP = 64L << 20;
    private static final Duration PROCESSOR_TIME = Duration.ofMinutes(2);
    private static final List<String> SEARCHES = List.of("search", "random", "stress");

    private static final Form<List<String>> WORDS = new ListForm<>(Forms.TEXT, true);

    private static final Form<Visibility> VISIBILITY = Forms.constant("visibility", Visibility.class, Visibility::word);

    private static final Form<List<String>> COMMAND = WORDS.as(
            words -> {
                if (words.isEmpty() || (words.size() == 1 && words.getFirst().contains(" "))) {
                    throw new InputException(
                            "must be a list of words, because no shell reads it, such as [python3, node.py]");
                }
                return words;
            },
            words -> words);

    private static final Form<Program> PROGRAM = new Keys<Program>("a map with the keys file and run")
            .required("file", matching("[^/\\\\]+", "the name of a file, without a folder"), "The student's file.")
            .key("build", COMMAND, List.of())
            .required("run", COMMAND, "The command that starts one node.")
            .build(map -> new Program(map.the("file"), map.the("build"), map.the("run")));

    private final Path file;
    private final Consumer<Path> named;

    private PointsKeys(Path file, Consumer<Path> named) {
        this.named = named;
        this.file = file;
    }

    static Points read(Path file, BiConsumer<Points, Places> review, Consumer<Path> named) {
        List<Document> documents = ScenarioText.read(file).documents();
        if (documents.size() != 1) {
            throw Mistakes.ofFile(file.toString(), "a rubric must be one YAML document, with the keys title and parts");
        }
        Document document = documents.getFirst();
        Optional<Points> points = new PointsKeys(file, named).form().read(document.root());
        Places places = new Places(document);
        checkNames(places.checks());
        points.ifPresent(read -> {
            checkLimits(read, document);
            read.checks().forEach(check -> checkMethod(read, check.method(), places.of(check)));
            read.checks().forEach(check -> checkVisibility(read, check, places.of(check)));
            review.accept(read, places);
        });
        document.complain();
        return points.orElseThrow();
    }

    private static Form<String> matching(String pattern, String what) {
        return Forms.TEXT.as(
                text -> {
                    if (!text.matches(pattern)) {
                        throw new InputException("must be " + what + ", not '" + text + "'");
                    }
                    return text;
                },
                text -> text);
    }

    private RecordForm<Points> form() {
        Form<String> source = matching("\\w+\\.java", "the name of a Java file, without a folder");
        Form<String> type = matching("\\w+(\\.\\w+)*", "the full name of a class that is not nested");
        return new Keys<Points>("a map with the keys title and parts")
                .required("title", Forms.TEXT, "The name of the lab.")
                .key("protocol", Forms.TEXT, "")
                .key("sources", new OneOrMoreForm<>(source), List.of())
                .key("providers", new OneOrMoreForm<>(type), List.of())
                .key("programs", new OneOrMoreForm<>(PROGRAM), List.of())
                .key("options", WORDS, List.of())
                .key("processorTime", Forms.DURATION, PROCESSOR_TIME.toNanos())
                .key("memory", Forms.SIZE, HEAP)
                .required("parts", new OneOrMoreForm<>(part()), "The parts, each with a title and checks.")
                .build(this::points);
    }

    private Points points(MapOf map) {
        if (map.isWritten("sources") == map.isWritten("programs")) {
            throw new InputException("must say what students hand in, with either 'sources' or 'programs'");
        } else if (map.isWritten("sources") != map.isWritten("providers")) {
            throw new InputException("'sources' and 'providers' need each other");
        }
        List<Part> parts = new ArrayList<>();
        for (MapOf part : map.<List<MapOf>>the("parts")) {
            int number = parts.size() + 1;
            List<Check> checks = new ArrayList<>();
            for (MapOf check : part.<List<MapOf>>the("checks")) {
                checks.add(new Check(
                        number + "." + (checks.size() + 1),
                        check.the("name"),
                        BigDecimal.valueOf(check.<Double>the("points")),
                        check.the("rule"),
                        check.the("needs"),
                        check.the("laws"),
                        check.the("members"),
                        options(map, part, check),
                        part.the("optional"),
                        part.the("extra"),
                        check.<Visibility>maybe("visibility").orElse(part.the("visibility")),
                        method(check)));
            }
            parts.add(new Part(number, part.the("title"), part.the("optional"), List.copyOf(checks)));
        }
        return new Points(
                file,
                map.the("title"),
                map.the("protocol"),
                map.the("sources"),
                map.the("providers"),
                map.the("programs"),
                new Points.Budget(map.the("processorTime"), map.the("memory")),
                List.copyOf(parts));
    }

    /** A later word replaces an earlier one of the same key. */
    private static List<String> options(MapOf... levels) {
        Map<String, String> byKey = new LinkedHashMap<>();
        for (MapOf level : levels) {
            level.<List<String>>the("options").forEach(word -> byKey.put(word.replaceFirst("=.*", ""), word));
        }
        return List.copyOf(byKey.values());
    }

    private Form<MapOf> part() {
        return new Keys<MapOf>("a map with the keys title and checks")
                .required("title", Forms.TEXT, "The name of the part.")
                .key("optional", Forms.FLAG, false)
                .key("extra", Forms.FLAG, false)
                .key("visibility", VISIBILITY, Visibility.VISIBLE)
                .key("options", WORDS, List.of())
                .required("checks", new OneOrMoreForm<>(check()), "The checks that earn points.")
                .build(map -> {
                    if (map.<Boolean>the("extra") && !map.<Boolean>the("optional")) {
                        throw new InputException("a part with extra points must be optional; add 'optional: true'");
                    }
                    return map;
                });
    }

    private Form<MapOf> check() {
        Form<String> beside = Forms.TEXT.as(this::existing, name -> name);
        return new Keys<MapOf>("a map with the keys name, points and rule")
                .required("name", Forms.TEXT, "A few words for the table.")
                .required("points", Forms.number(0), "What the check earns.")
                .required("rule", Forms.TEXT, "What must be true, in words for the student.")
                .key("needs", WORDS, List.of())
                .key("laws", WORDS, List.of())
                .key("members", SearchKeys.MEMBERS, List.of(3))
                .key("options", WORDS, List.of())
                .optional("visibility", VISIBILITY)
                .optional("scenario", beside)
                .optional("script", beside)
                .optional("contract", Forms.TEXT)
                .key("search", new OneOrMoreForm<>(SearchKeys.COMPLETE), List.of())
                .key("random", new OneOrMoreForm<>(SearchKeys.sampled(false)), List.of())
                .key("stress", new OneOrMoreForm<>(SearchKeys.sampled(true)), List.of())
                .build(PointsKeys::withOneMethod);
    }

    private String existing(String name) {
        try {
            named.accept(file.resolveSibling(name));
            if (Files.isRegularFile(file.resolveSibling(name))) {
                return name;
            }
        } catch (InvalidPathException impossible) {
            // Reported as a missing file.
        }
        throw new InputException("there is no file '" + name + "' in the folder of " + file.getFileName());
    }

    private static MapOf withOneMethod(MapOf check) {
        List<String> methods = new ArrayList<>(Stream.of("scenario", "script", "contract")
                .filter(check::isWritten)
                .toList());
        SEARCHES.stream().filter(check::isWritten).limit(1).forEach(methods::add);
        if (methods.isEmpty()) {
            throw new InputException("a check needs one of scenario, script, contract, search, random or stress");
        } else if (methods.size() > 1) {
            throw new InputException(
                    "a check cannot have both '" + methods.get(0) + "' and '" + methods.get(1) + "'; make two checks");
        }
        boolean hasFile = check.hasAny(List.of("scenario", "script"));
        for (String key : List.of("laws", "members", "options")) {
            if (hasFile && check.isWritten(key)) {
                throw new InputException("'" + key + "' has no effect on a " + methods.getFirst()
                        + ", whose own file decides; remove it");
            }
        }
        return check;
    }

    private static Method method(MapOf check) {
        List<Method.Sampled> sampled = new ArrayList<>(check.<List<Method.Sampled>>the("random"));
        sampled.addAll(check.<List<Method.Sampled>>the("stress"));
        return check.<String>maybe("scenario")
                .<Method>map(Method.Scenario::new)
                .or(() -> check.<String>maybe("script").map(Method.Script::new))
                .or(() -> check.<String>maybe("contract").map(Method.Contract::new))
                .orElseGet(() -> new Method.Searches(check.the("search"), List.copyOf(sampled)));
    }

    private static void checkLimits(Points points, Document document) {
        if (points.budget().heapBytes() < LEAST_HEAP) {
            document.at("memory").mistake("must be at least 64MiB");
        }
        if (points.budget().processorNanos() < Duration.ofSeconds(1).toNanos()) {
            document.at("processorTime").mistake("must be at least 1s");
        }
    }

    /** Works on the text, so that these errors are reported together with all others. */
    private static void checkNames(List<YamlValue> checks) {
        List<String> all = checks.stream()
                .flatMap(check -> check.under("name").flatMap(YamlValue::text).stream())
                .toList();
        List<String> earlier = new ArrayList<>();
        for (YamlValue check : checks) {
            for (YamlValue place : Places.under(check, "needs")) {
                place.text()
                        .filter(need -> !earlier.contains(need))
                        .ifPresent(need -> place.mistake(
                                all.contains(need)
                                        ? "must name earlier checks, but '" + need + "' is not before this one"
                                        : "there is no check '" + need + "'" + Nearest.hint(need, all)));
            }
            check.under("name")
                    .ifPresent(place -> place.text().ifPresent(name -> {
                        if (earlier.contains(name)) {
                            place.mistake("an earlier check has this name; choose another");
                        }
                        earlier.add(name);
                    }));
        }
    }

    /** A check that is not run names the one that it needs, and so shows that it has failed. */
    private static void checkVisibility(Points points, Check check, YamlValue place) {
        for (Check need : points.checks()) {
            if (check.needs().contains(need.name()) && need.visibility().compareTo(check.visibility()) > 0) {
                place.mistake(
                        "this check would reveal the result of '" + need.name() + "', which it needs; add 'visibility: "
                                + need.visibility().word() + "', or remove that need");
            }
        }
    }

    private static void checkMethod(Points points, Method method, YamlValue check) {
        if (!points.programs().isEmpty() && !(method instanceof Method.Scenario)) {
            check.mistake("a check of programs must be a scenario, because their states cannot be compared");
        } else if (points.protocol().isEmpty()
                && (method instanceof Method.Searches || method instanceof Method.Contract)) {
            check.mistake("this check needs the key 'protocol' at the top of the file");
        }
    }
}
