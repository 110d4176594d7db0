package dev.drydock.scenario.completion;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.scenario.ExpectParser;
import java.util.ArrayList;
import java.util.List;

/** The checks and measures that {@code expect} and {@code measure.precision} can name. */
final class Expectations {
    private Expectations() {}

    /**
     * Returns checks, and measures that a comparison must follow.
     *
     * @param typed what is there so far
     * @param owners names of the services and workloads, whose measures begin with them
     */
    static List<Proposal> all(String typed, List<String> owners) {
        List<Proposal> all = new ArrayList<>();
        for (String check : ExpectParser.CHECKS) {
            all.add(new Proposal(check, check, "keyword", "check", "Must hold in every trial."));
        }
        for (String check : ExpectParser.CHECKS) {
            all.add(new Proposal(
                    "not " + check, "not " + check, "keyword", "check", "Must fail in at least one trial."));
            String either = check + " or not";
            all.add(new Proposal(either, either, "keyword", "check", "May hold or fail."));
        }
        for (Measure measure : measures(typed, owners)) {
            String name = name(measure, typed);
            all.add(new Proposal(name, name + " " + usual(measure) + " ", "variable", unit(measure), measure.about()));
        }
        for (String owner : owners) {
            String name = owner + ".";
            if (!typed.startsWith(name)) {
                all.add(new Proposal(name, name, "variable", "measures", "Measures of " + owner + "."));
            }
        }
        return all;
    }

    /** Writes latencies as {@code p99(write)}, unless {@code write.p99} was begun. */
    private static String name(Measure measure, String typed) {
        int dot = measure.name().indexOf('.');
        return dot > 0
                        && Measures.OPERATION_KINDS.contains(measure.name().substring(0, dot))
                        && (typed.isEmpty() || !measure.name().startsWith(typed))
                ? measure.name().substring(dot + 1) + "(" + measure.name().substring(0, dot) + ")"
                : dotted(measure, typed);
    }

    /** Writes {@code latency.p99}, unless {@code sojourn.p99} was begun. */
    static String dotted(Measure measure, String typed) {
        String suggested = Measures.suggested(measure.name());
        return measure.name().startsWith(typed) && !suggested.startsWith(typed) ? measure.name() : suggested;
    }

    /** Returns all measures, and those of a service or workload whose name was typed. */
    static List<Measure> measures(String typed, List<String> owners) {
        List<Measure> measures = new ArrayList<>(Measures.all());
        for (String owner : owners) {
            if (typed.startsWith(owner + ".")) {
                Measures.all()
                        .forEach(measure ->
                                Measures.named(owner + "." + measure.name()).ifPresent(measures::add));
            }
        }
        return measures;
    }

    private static String usual(Measure measure) {
        return measure.better() == Measure.Better.HIGHER ? ">" : "<";
    }

    private static String unit(Measure measure) {
        return switch (measure.unit()) {
            case NANOSECONDS -> "a time";
            case PER_SECOND -> "a rate";
            case COUNT -> "a number";
            case BYTES -> "a size";
            case SHARE -> "a share";
        };
    }
}
