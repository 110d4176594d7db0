package dev.drydock.scenario.text;

import java.util.Collection;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Leads from the names that other tools give to measures to those of Drydock. */
public final class MeasureSynonyms {
    private static final Pattern FIGURE = Pattern.compile("p999|p99|p95|p90|p50|mean|max");

    private MeasureSynonyms() {}

    /** Returns the error about a name that is none of these measures. */
    public static String unknown(String name, Collection<String> measures) {
        String word = name.toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "")
                .replace("median", "p50")
                .replaceAll("average|avg", "mean");
        Matcher found = FIGURE.matcher(word);
        String figure = found.find() ? found.group() : "p99";
        String advice = switch (found.replaceFirst("")) {
            case "", "latency", "taillatency", "responsetime", "duration", "requestduration", "rtt" ->
                either("latency." + figure, "all." + figure.replace("p95", "p99"));
            case "errorrate", "errorratio", "failurerate", "failures", "failed", "5xx" ->
                either("errors", "lost.operations");
            case "availability", "uptime", "successrate" ->
                "measure the share that fails: " + either("lost", "lost.operations");
            case "qps", "rps", "tps", "ops", "requestspersecond" -> either("goodput", "throughput");
            case "downtime", "failovertime", "mttr" -> either("lost", "outage");
            default ->
                Nearest.to(name, measures)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("`drydock list measures` lists them");
        };
        return "unknown measure '" + name + "'; " + advice;
    }

    private static String either(String ofService, String ofGroup) {
        return "write " + ofService + " for a service, or " + ofGroup + " for a group";
    }
}
