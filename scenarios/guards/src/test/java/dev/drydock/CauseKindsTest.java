package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.cause.CauseKind;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The models choose kinds of causes and give them values. All words are in the tables. */
class CauseKindsTest {
    private static final List<String> MODELS = List.of(
            "sim-core",
            "sim-core/record",
            "sim-core/engine",
            "sim-core/services",
            "sim-core/containers",
            "live",
            "scenarios/core",
            "scenarios/programs",
            "scenarios/jvm");
    private static final Pattern CALL =
            Pattern.compile("(?:(\\w+Kind\\.[A-Z_]+)\\)?\\s*\\.of|kind\\.of|\\.keyed|Term\\.(?:quote|some))\\(");
    private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"");

    private static final Map<String, CauseKind> KINDS = new TreeMap<>();
    private static final Map<Path, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (Class<?> table : CauseKind.class.getPermittedSubclasses()) {
            for (Object kind : table.getEnumConstants()) {
                KINDS.put(table.getSimpleName() + "." + kind, (CauseKind) kind);
            }
        }
        for (String module : MODELS) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String text = Files.readString(file);
                    if (text.contains("dev.drydock.record.cause") || text.contains("dev.drydock.record.Cause;")) {
                        SOURCES.put(file, text);
                    }
                }
            }
        }
        SOURCES.keySet().removeIf(file -> file.endsWith("record/Cause.java"));
        assertThat(SOURCES).hasSizeGreaterThan(40);
    }

    @Test
    void noModelMakesACauseOfStrings() {
        Pattern words = Pattern.compile("new Cause\\(|Cause::new|withKeyOwner");

        assertThat(SOURCES.keySet())
                .filteredOn(file -> words.matcher(SOURCES.get(file)).find())
                .as("Add a row to a table in record.cause, and use Cause.of")
                .isEmpty();
    }

    /** Many kinds are rare, so a wrong number of arguments must not wait for a run that has them. */
    @Test
    void kindsGetAllTheirArgumentsAndNoWords() {
        SOURCES.forEach((file, text) -> CALL.matcher(text).results().forEach(call -> {
            List<String> arguments = arguments(text, call.end());
            assertThat(LITERAL.matcher(String.join(",", arguments)).results().map(MatchResult::group))
                    .as("%s in %s", call.group(), file)
                    .noneMatch(literal -> literal.contains(" "));
            if (call.group(1) != null) {
                assertThat(arguments)
                        .as("%s in %s", call.group(), file)
                        .hasSameSizeAs(KINDS.get(call.group(1)).row().parameters());
            }
        }));
    }

    private static List<String> arguments(String text, int start) {
        List<String> arguments = new ArrayList<>();
        int from = start;
        for (int at = start, depth = 1; depth > 0; at++) {
            char letter = text.charAt(at);
            depth += letter == '(' ? 1 : letter == ')' ? -1 : 0;
            if (at > start && (depth == 0 || (depth == 1 && letter == ','))) {
                arguments.add(text.substring(from, at));
                from = at + 1;
            }
        }
        return arguments;
    }

    @Test
    void everyKindIsUsedAndShort() {
        String all = String.join("", SOURCES.values());
        KINDS.forEach((name, kind) -> {
            Term term = kind.of(kind.row().parameters().stream().map(any -> "x").toArray());

            assertThat(all.contains(name)).as("%s is used", name).isTrue();
            assertThat(CauseKind.named(term.kind())).isEqualTo(kind);
            for (Term form : List.of(term, CommonKind.AS_TIME.of(term))) {
                assertThat(TermText.clause(form).split(" ", -1))
                        .as(name)
                        .hasSizeLessThanOrEqualTo(14)
                        .noneMatch(word -> word.matches(".*[(){}|].*"));
            }
        });
    }
}
