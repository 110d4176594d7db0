package dev.drydock.record.files;

import dev.drydock.record.cause.CauseTrait;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds to a stored run the components that records of format 1 may lack, with the values that mean "none". */
final class LaterComponents {
    private LaterComponents() {}

    /** @throws ClassCastException if the tree is not that of a run */
    static void fill(JsonNode run) {
        nulls(run, "search", "comparing", "figures", "cures");
        lists(run, "notes", "answer", "warnings", "sections", "limits", "measured");
        if (!run.has("systems")) {
            ((ObjectNode) run).putObject("systems");
        }
        run.path("cures").path("cures").forEach(cure -> lists(cure, "proxyLines", "caveats"));
        lists(run.path("setup"), "proxyLines");
        run.path("cures").findValues("measure").forEach(LaterComponents::fillMeasure);
        for (JsonNode variant : run.path("variants")) {
            lists(variant, "known", "refused");
            fillCauses(variant);
            if (!variant.has("durationNanos")) {
                ((ObjectNode) variant).put("durationNanos", 0);
            }
            variant.path("verdicts").forEach(LaterComponents::fillVerdict);
            variant.path("expectations").forEach(expectation -> nulls(expectation, "grounds"));
            for (JsonNode summary : variant.path("summary")) {
                lists(summary, "censored");
                fillMeasure(summary.path("measure"));
            }
            variant.path("trials").forEach(LaterComponents::fillTrial);
        }
    }

    /** @throws ClassCastException if the tree is not that of a trial */
    static void fillTrial(JsonNode trial) {
        lists(trial, "loads", "replicas", "machines", "tracks", "bottlenecks");
        fillCauses(trial);
        nulls(trial, "beginning", "conflict", "censored");
        trial.path("verdicts").forEach(LaterComponents::fillVerdict);
        trial.path("timeline").forEach(event -> nulls(event, "mark"));
        trial.path("series").forEach(point -> nulls(point, "delay"));
    }

    private static void fillMeasure(JsonNode measure) {
        nulls(measure, "owner", "traits");
        if (measure.path("traits").isObject()) {
            nulls(measure.path("traits"), "noun");
        }
    }

    private static void fillVerdict(JsonNode verdict) {
        nulls(verdict, "evidence", "endings", "anomaly", "violation", "caveat");
        if (verdict.hasNonNull("violation")) {
            lists(verdict.path("violation"), "misses");
        }
        verdict.path("anomaly").path("transactions").forEach(transaction -> lists(transaction, "decisive"));
    }

    private static void fillCauses(JsonNode owner) {
        lists(owner, "causes", "times");
        owner.path("causes").forEach(LaterComponents::fillCause);
        owner.path("times")
                .forEach(time -> time.path("parts").forEach(part -> {
                    lists(part, "otherNanos");
                    fillCause(part);
                }));
    }

    private static void fillCause(JsonNode holder) {
        if (holder.path("cause") instanceof ObjectNode cause) {
            if (!cause.has("shortage")) {
                cause.put("shortage", false);
            }
            if (!cause.has("keyOwner")) {
                cause.put("keyOwner", "");
            }
            nulls(cause, "term");
            fillTerm(cause.path("term"));
            if (!cause.has("traits")) {
                ArrayNode traits = cause.putArray("traits");
                Stream.of(CauseTrait.values())
                        .filter(trait -> had(cause, trait))
                        .forEach(trait -> traits.add(trait.name()));
            }
        }
    }

    private static void fillTerm(JsonNode node) {
        if (node instanceof ObjectNode term) {
            lists(term, "arguments");
            term.put("text", term.path("text").asString(""));
            term.put("low", term.path("low").asDouble(0));
            term.put("high", term.path("high").asDouble(0));
            term.path("arguments").forEach(LaterComponents::fillTerm);
        }
    }

    /** Infers a trait of a cause that was stored without any, from its name and its key. */
    private static boolean had(JsonNode cause, CauseTrait trait) {
        String name = cause.path("name").asString("");
        String key = cause.path("key").asString("");
        return switch (trait) {
            case AFTERMATH, STORM -> false;
            case IN_BALANCER -> name.matches(".*-(maxconn|connection)");
            case WORK -> key.equals("work");
            case LACK_OF_CPU -> name.matches(".*(throttled|cores-shared)");
            case CALLEE_FAULT ->
                key.matches("servers.(faults|pauses)")
                        && !cause.path("keyOwner").asString("").isEmpty();
            case PAUSE -> name.matches("rebalance|consumer-(stopped|crashed|frozen)|machine-died|killed-after-grace");
            case OWN_DELAY -> name.equals("uncontrolled");
            case NEEDS_REPLICAS -> key.matches("autoscale|holdsCore|cpuLimit");
            case SHORTAGE -> cause.path("shortage").asBoolean(false);
        };
    }

    /** @throws ClassCastException if the tree is not that of a live record */
    static void fillLive(JsonNode live) {
        lists(live, "servers");
        for (JsonNode usage : live.path("usage")) {
            for (String name : List.of("systemNanos", "memoryLimitBytes")) {
                if (!usage.has(name)) {
                    ((ObjectNode) usage).put(name, 0);
                }
            }
        }
    }

    private static void nulls(JsonNode object, String... names) {
        for (String name : names) {
            if (!object.has(name)) {
                ((ObjectNode) object).putNull(name);
            }
        }
    }

    private static void lists(JsonNode object, String... names) {
        for (String name : names) {
            if (!object.has(name)) {
                ((ObjectNode) object).putArray(name);
            }
        }
    }
}
