package dev.drydock.bench.manifests;

import dev.drydock.bench.manifests.Result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Reads the different results of runs and trials from the JSON of the commands. */
final class Answers {
    private Answers() {}

    /** Reads what Kubernetes did, from a command with {@code --live}. */
    static List<Result> real(Question question, JsonNode json) {
        if (question != Question.CLUSTER) {
            return List.of(course(json.required("real")));
        }
        JsonNode live = json.requiredAt("/inputs/0/live");
        if (live.required("real").asString().equals("undecided")) {
            return List.of(new Result(Verdict.UNDECIDED, Map.of()));
        }
        return live.required("runs")
                .valueStream()
                .map(Answers::realPlacement)
                .distinct()
                .toList();
    }

    /** Reads what the model predicts, from a command without {@code --live}. */
    static List<Result> model(Question question, JsonNode json) {
        List<Result> results = switch (question) {
            case CLUSTER -> placements(json.requiredAt("/inputs/0"));
            case UPDATE -> updates(json.has("targets") ? json.requiredAt("/targets/0/updates") : json);
            case DRAIN ->
                json.required("model").valueStream().map(Answers::course).toList();
        };
        return results.stream().distinct().toList();
    }

    private static Result realPlacement(JsonNode run) {
        Map<String, Integer> pods = new TreeMap<>();
        for (JsonNode workload : run.required("workloads")) {
            pods.put(
                    workload.required("name").asString(),
                    workload.required("placed").asInt());
        }
        pods.values().removeIf(placed -> placed == 0);
        return new Result(verdict(run.required("fits").asBoolean()), pods);
    }

    private static List<Result> placements(JsonNode input) {
        Map<String, Integer> pods = new TreeMap<>();
        for (JsonNode container : input.requiredAt("/placements/0/containers")) {
            if (container.hasNonNull("machine")) {
                pods.merge(container.required("workload").asString(), 1, Integer::sum);
            }
        }
        boolean fits = input.required("fits").asBoolean();
        Result shown = new Result(verdict(fits), pods);
        // What another order of the file would do excuses nothing: Kubernetes got this order.
        JsonNode luck = input.at("/placements/0/luck");
        int fitting = luck.path("racesFitting").asInt(0);
        return fitting > 0 && fitting < luck.required("races").asInt()
                ? List.of(shown, new Result(verdict(!fits), Map.of()))
                : List.of(shown);
    }

    /** The JSON of an update sums up its trials, so this combines each of their verdicts with both extremes. */
    private static List<Result> updates(JsonNode run) {
        JsonNode variant = run.requiredAt("/variants/0");
        List<Verdict> verdicts = new ArrayList<>();
        int passed = variant.required("trials").asInt();
        for (JsonNode ending : variant.required("verdicts").findPath("endings")) {
            verdicts.add(ending.required("fails").asBoolean() ? Verdict.FAILS : Verdict.UNDECIDED);
            passed -= ending.required("trials").asInt();
        }
        if (passed > 0) {
            verdicts.add(Verdict.PASSES);
        }
        List<Result> results = new ArrayList<>();
        for (String extreme : List.of("min", "max")) {
            int percent = percent(
                    variant.requiredAt("/measures/web.serving.min/" + extreme).asDouble());
            verdicts.forEach(each -> results.add(new Result(each, Map.of("web", percent))));
        }
        return results;
    }

    private static Result course(JsonNode course) {
        Map<String, Integer> pods = new TreeMap<>();
        for (JsonNode workload : course.required("workloads")) {
            double share = workload.required("fewestReady").asDouble()
                    / workload.required("readyBefore").asDouble();
            pods.put(workload.required("name").asString(), percent(share));
        }
        boolean shrinks = course.required("workloads")
                .valueStream()
                .anyMatch(each -> each.required("readyAfter").asInt()
                        < each.required("readyBefore").asInt());
        Verdict verdict = switch (course.required("outcome").asString()) {
            case "done" -> shrinks ? Verdict.SHRINKS : Verdict.PASSES;
            case "undecided" -> Verdict.UNDECIDED;
            default -> Verdict.FAILS;
        };
        return new Result(verdict, pods);
    }

    private static int percent(double share) {
        return (int) Math.round(100 * share);
    }

    private static Verdict verdict(boolean passes) {
        return passes ? Verdict.PASSES : Verdict.FAILS;
    }
}
