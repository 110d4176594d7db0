package dev.drydock.regression.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Build;
import dev.drydock.regression.profile.Profile.MethodCost;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Lines for costs that are known, in builds that have the classes of this test. */
class ReasonTextTest {
    private static final Build BUILD = new Build("build", List.of(Classes.folder()));

    /** Its methods are in both builds. */
    static class Index {
        int find(int key) {
            return key;
        }

        int search(int key) {
            return key + 1;
        }
    }

    @Test
    void saysWhatAnOperationCostsNowAndBefore() {
        assertThat(text(
                        AmountPair.TIME,
                        costs("find", Map.of("HashMap.get", 11.8)),
                        costs("find", Map.of("TreeMap.get", 31.2, "", 0.1))))
                .containsExactly(
                        "because  ReasonTextTest.Index.find",
                        "           takes 31 ns per operation instead of 12 ns",
                        "           (in TreeMap.get, was HashMap.get)");
    }

    @Test
    void namesTheObjectsOfMoreBytes() {
        assertThat(text(AmountPair.BYTES, costs("find", Map.of()), costs("find", Map.of("Long", 24.0))))
                .containsExactly(
                        "because  ReasonTextTest.Index.find",
                        "           allocates 24 bytes per operation instead of 0 bytes (for Long)");
    }

    @Test
    void saysWhichMethodWasReplaced() {
        assertThat(text(AmountPair.TIME, costs("find", Map.of("", 12e6)), costs("search", Map.of("", 31e6))))
                .containsExactly(
                        "because  ReasonTextTest.Index.search",
                        "           takes 31 ms per operation; ReasonTextTest.Index.find took 12 ms");
    }

    @Test
    void saysWhichMethodIsNew() {
        assertThat(text(AmountPair.TIME, costs("find", Map.of("", 9.0)), costs("find", Map.of("", 9.0), "look", 900)))
                .containsExactly("because  ReasonTextTest.Index.look  is new, and takes 900 ns per operation");
    }

    @Test
    void hasNothingToSayAboutEqualProfiles() {
        assertThat(text(AmountPair.TIME, costs("find", Map.of("", 9.0)), costs("find", Map.of("", 9.1))))
                .isEmpty();
    }

    private static List<String> text(AmountPair amounts, Profile before, Profile after) {
        BuildClasses classes = new BuildClasses(BUILD);
        return new ReasonText(amounts, "per operation", classes, classes).of(new ProfileComparison(before, after));
    }

    private static Profile costs(String method, Map<String, Double> details) {
        SortedMap<Method, MethodCost> methods = new TreeMap<>();
        double sum = details.values().stream().mapToDouble(Double::doubleValue).sum();
        if (sum > 0) {
            methods.put(method(method), new MethodCost(sum, 0, new TreeMap<>(details)));
        }
        return new Profile(1_000, 1e-6, methods);
    }

    private static Profile costs(String method, Map<String, Double> details, String other, double cost) {
        SortedMap<Method, MethodCost> methods =
                new TreeMap<>(costs(method, details).methods());
        methods.put(method(other), new MethodCost(cost, 0, new TreeMap<>(Map.of("", cost))));
        return new Profile(1_000, 1e-6, methods);
    }

    private static Method method(String name) {
        return new Method(Index.class.getName(), name, false);
    }
}
