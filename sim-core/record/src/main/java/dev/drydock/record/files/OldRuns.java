package dev.drydock.record.files;

import dev.drydock.record.Amount;
import dev.drydock.record.Checks;
import dev.drydock.record.Grounds;
import dev.drydock.record.StatedBound;
import dev.drydock.record.TimelineEvent.Mark;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a run of a version up to 0.4.0 the facts that it has only as sentences. The
 * patterns describe what those versions wrote, so they do not follow later wording.
 */
final class OldRuns {
    private static final Pattern BOUND =
            Pattern.compile("(?:(\\w+)\\s*\\(([^()]+)\\)|([^\\s<>=!]+))\\s*(<=|>=|!=|==?|<|>)\\s*(.+)");
    private static final Pattern COUNT = Pattern.compile("^(?:failed, as expected: )?(\\d{1,9}) of \\d+ trials?\\b");
    private static final Pattern LAW = Pattern.compile("(?s)at (\\d+\\.\\d+) s, (n\\d+): (.*)");
    private static final Pattern SYMPTOM = Pattern.compile("^(?!key )([a-z -]+?)(?: on key |: )");
    private static final Pattern TIME = Pattern.compile("(?:\\bat (?=\\S+ s, n\\d)|\\((?=\\S+ s\\)))(\\d+\\.\\d+)");
    private static final Pattern END = Pattern.compile(" to (\\d+\\.\\d+) s\\)");

    private OldRuns() {}

    /** @throws ClassCastException if the tree is not that of a run */
    static void upgrade(JsonNode run, LiveFiles live) {
        if (run.has("setup")) {
            return;
        }
        set(run, "setup", new OldSetup(run).read(live));
        if (run.hasNonNull("search")) {
            List<StatedBound> bounds = new ArrayList<>();
            run.path("search")
                    .path("conditions")
                    .forEach(each -> bound(each.asString()).ifPresent(bounds::add));
            set(run.path("search"), "bounds", bounds);
        }
        for (JsonNode variant : run.path("variants")) {
            variant.path("verdicts").forEach(OldRuns::verdict);
            variant.path("expectations").forEach(OldRuns::expectation);
            variant.path("trials").forEach(OldRuns::trial);
        }
    }

    private static void trial(JsonNode trial) {
        trial.path("verdicts").forEach(OldRuns::verdict);
        for (JsonNode fault : trial.path("faults")) {
            set(fault, "disruption", OldFaults.band(text(fault, "what"), 0, 0).disruption());
        }
        for (JsonNode event : trial.path("timeline")) {
            switch (text(event, "text")) {
                case "lost writes that its lying disk had confirmed" -> set(event, "mark", Mark.LOST_WRITES);
                case "later events are not recorded" -> set(event, "mark", Mark.FULL);
                case "later crashes by poison are not listed" -> set(event, "mark", Mark.CRASHES_FULL);
                case "is dead, but listed" -> set(event, "mark", Mark.STALE);
                case "answers, but is not listed" -> set(event, "mark", Mark.UNLISTED);
                case "the lists are no longer wrong about it" -> set(event, "mark", Mark.RIGHT_AGAIN);
                default -> {}
            }
        }
    }

    private static void expectation(JsonNode expectation) {
        sayFailed(expectation);
        StatedBound bound = bound(text(expectation, "text")).orElse(null);
        if (expectation.hasNonNull("grounds")) {
            set(expectation.path("grounds"), "bound", bound);
        } else if (bound != null) {
            set(expectation, "grounds", new Grounds(bound.measure(), Grounds.Cause.VALUE, null, 0, bound));
        }
    }

    private static Optional<StatedBound> bound(String condition) {
        Matcher parts = BOUND.matcher(condition);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String measure =
                parts.group(1) == null ? parts.group(3) : parts.group(2).strip() + "." + parts.group(1);
        return Amount.parse(parts.group(5))
                .or(() -> Amount.parse(parts.group(5).replace("min", "m")))
                .map(limit -> new StatedBound(measure, parts.group(4).replace("==", "="), limit.value()));
    }

    private static void verdict(JsonNode verdict) {
        String detail = text(verdict, "detail");
        if (text(verdict, "status").equals("BROKEN") || detail.startsWith("failed, as expected: ")) {
            set(verdict, "violation", violation(verdict, detail));
        } else if (text(verdict, "status").equals("HELD")
                && Checks.OF_ANSWERS.contains(text(verdict, "name"))
                && detail.contains(". ")) {
            set(verdict, "caveat", detail.substring(detail.indexOf(". ") + 2));
        }
        sayFailed(verdict);
        verdict.path("endings")
                .forEach(ending -> set(ending, "cause", text(ending, "reason").split("; (try|with volume): ", 2)[0]));
        if (verdict.hasNonNull("anomaly")) {
            set(verdict.path("anomaly"), "cases", cases(verdict.path("anomaly").path("sentences")));
        }
    }

    private static Violation violation(JsonNode verdict, String detail) {
        String check = text(verdict, "name");
        Matcher count = COUNT.matcher(detail);
        Matcher law = LAW.matcher(detail);
        if (count.find()) {
            return Violation.PLAIN.firstOf(Integer.parseInt(count.group(1)));
        } else if (law.matches()) {
            return Violation.ofLaw(nanos(law), law.group(2), law.group(3));
        } else if (check.equals(Checks.COMPLETE)) {
            return Violation.ofMissing(detail);
        } else if (verdict.hasNonNull("anomaly")) {
            long end = END.matcher(detail)
                    .results()
                    .mapToLong(OldRuns::nanos)
                    .max()
                    .orElse(Violation.NO_TIME);
            return Violation.of(text(verdict.path("anomaly"), "name"), end);
        }
        Matcher symptom = SYMPTOM.matcher(detail);
        Matcher time = TIME.matcher(detail);
        return Violation.of(
                Checks.OF_ANSWERS.contains(check) && symptom.find() ? symptom.group(1) : "",
                time.find() ? nanos(time) : Violation.NO_TIME);
    }

    private static List<Integer> cases(JsonNode sentences) {
        List<Integer> cases = new ArrayList<>();
        int end = 0;
        for (;
                end < sentences.size() && !sentences.path(end).asString().startsWith("The remaining orders take ");
                end++) {
            if (sentences.path(end).asString().startsWith("Case ")) {
                cases.add(end);
            }
        }
        if (!cases.isEmpty()) {
            cases.add(end);
        }
        return cases;
    }

    private static void sayFailed(JsonNode result) {
        if (text(result, "status").equals("BROKEN")) {
            set(
                    result,
                    "detail",
                    text(result, "detail")
                            .replaceFirst("^([^:]+: |)(\\d+ of \\d+ trials?, first in )", "$1failed in $2"));
        }
    }

    private static long nanos(MatchResult seconds) {
        return Math.round(Double.parseDouble(seconds.group(1)) * 1e9);
    }

    private static String text(JsonNode object, String name) {
        return object.path(name).asString("");
    }

    private static void set(JsonNode object, String name, Object value) {
        ((ObjectNode) object).set(name, RunJson.MAPPER.valueToTree(value));
    }
}
