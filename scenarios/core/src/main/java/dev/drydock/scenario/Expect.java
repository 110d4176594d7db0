package dev.drydock.scenario;

import dev.drydock.record.Measure;
import dev.drydock.record.VariantNames;
import dev.drydock.verdict.Bound.Comparison;
import java.util.Map;

/** An expectation of a scenario about its trials. */
public sealed interface Expect {

    /** The expectation as written in the scenario. */
    String text();

    /**
     * A check must hold in every trial: {@code linearizable}, {@code progress}, {@code complete}, or {@code invariants}
     * for all invariants.
     */
    record Holds(String check) implements Expect {
        @Override
        public String text() {
            return check;
        }
    }

    /** A check must fail in at least one trial: {@code not complete}. */
    record Fails(String check) implements Expect {
        @Override
        public String text() {
            return "not " + check;
        }
    }

    /** A check may hold or fail: {@code complete or not}. */
    record Either(String check) implements Expect {
        @Override
        public String text() {
            return check + " or not";
        }
    }

    /**
     * A measure must satisfy a bound: {@code p99(write) < 400ms}.
     *
     * @param bound in the unit of the measure
     * @param unnamed true if it is written without the name of a service
     */
    record Bound(String text, Measure measure, Comparison comparison, double bound, boolean unnamed) implements Expect {
        /** Returns what the judge needs of it. */
        public dev.drydock.verdict.Bound rule() {
            return new dev.drydock.verdict.Bound(measure, comparison, bound, unnamed);
        }
    }

    /**
     * An expectation about some variants of a sweep: {@code errors > 10% with least-outstanding and no ejection}.
     *
     * @param settings values that a variant must have, joined by {@code and}, each with or without {@code KEY =}
     */
    record With(String text, Expect claim, String settings) implements Expect {
        private static final String AND = " and ";

        /** Returns true if a variant with these settings is meant. */
        public boolean appliesTo(Map<String, String> variant) {
            return matches(settings, variant);
        }

        /** The name of a value may itself contain "and". */
        private static boolean matches(String text, Map<String, String> variant) {
            for (int at = text.indexOf(AND); at >= 0; at = text.indexOf(AND, at + 1)) {
                if (isOneOf(text.substring(0, at), variant) && matches(text.substring(at + AND.length()), variant)) {
                    return true;
                }
            }
            return isOneOf(text, variant);
        }

        private static boolean isOneOf(String text, Map<String, String> variant) {
            int equals = text.indexOf('=');
            String key = "." + text.substring(0, Math.max(0, equals)).strip();
            return variant.entrySet().stream()
                    .anyMatch(setting -> isValue(text, setting.getValue())
                            || (("." + setting.getKey()).endsWith(key)
                                    && isValue(text.substring(equals + 1), setting.getValue())));
        }

        private static boolean isValue(String text, String value) {
            String wanted = text.strip();
            String shown = VariantNames.shown(value);
            return wanted.equals(value) || wanted.equals(shown) || WrittenOptions.include(shown, wanted);
        }
    }
}
