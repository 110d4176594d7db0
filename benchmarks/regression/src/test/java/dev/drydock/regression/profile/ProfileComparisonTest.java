package dev.drydock.regression.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Profiles of made-up programs whose costs are known. */
@Tag("simulation")
class ProfileComparisonTest {
    private static final Attribution ATTRIBUTION = new Attribution(KnownCode.around("com.acme", Set.of()));

    private final Random random = new Random(1);

    @Test
    void namesTheMethodThatCostsMore() {
        List<MethodChange> worse = new ProfileComparison(
                        profile(500, Map.of("find", 12.0, "mix", 40.0, "add", 48.0)),
                        profile(500, Map.of("find", 31.0, "mix", 40.0, "add", 48.0)))
                .worse();

        assertThat(worse).extracting(change -> change.method().toString()).containsExactly("Index.find");
        assertThat(worse.getFirst().before()).isCloseTo(12, within(6.0));
        assertThat(worse.getFirst().after()).isCloseTo(31, within(8.0));
    }

    @Test
    void staysSilentAboutWhatChanceExplains() {
        Map<String, Double> costs = Map.of("a", 50.0, "b", 20.0, "c", 10.0, "d", 10.0, "e", 5.0, "f", 5.0);
        int named = 0;
        for (int i = 0; i < 300; i++) {
            ProfileComparison comparison = new ProfileComparison(profile(300, costs), profile(300, costs));
            named += comparison.worse().size() + comparison.unused().size();
        }
        assertThat(named).isLessThanOrEqualTo(1);
    }

    @Test
    void staysSilentWhenSamplesComeInBursts() {
        // A thread that waits for a processor is seen twenty times at the same place.
        Map<String, Double> costs = Map.of("a", 50.0, "b", 30.0, "c", 20.0);
        int named = 0;
        for (int i = 0; i < 200; i++) {
            named += new ProfileComparison(bursts(400, 20, costs), bursts(400, 20, costs))
                    .worse()
                    .size();
        }
        assertThat(named).isLessThanOrEqualTo(4);
    }

    @Test
    void namesWhatAMethodDoesInsteadOfSomethingElse() {
        Method find = new Method("com.acme.Index", "find", false);
        MethodChange change = new ProfileComparison(
                        profile(500, Map.of("java.util.HashMap.get", 20.0, "mix", 80.0)),
                        profile(500, Map.of("java.util.TreeMap.get", 60.0, "mix", 80.0)))
                .worse()
                .getFirst();

        assertThat(change.method()).isEqualTo(find);
        assertThat(change.detail()).isEqualTo("TreeMap.get");
        assertThat(change.detailBefore()).isEqualTo("HashMap.get");
    }

    @Test
    void namesWhatReplacedAnotherLibraryMethod() {
        // Most of the time of both maps is blamed on the method that calls them.
        MethodChange change = new ProfileComparison(
                        profile(500, Map.of("java.util.HashMap.get", 5.0, "find", 15.0, "mix", 80.0)),
                        profile(500, Map.of("java.util.TreeMap.get", 15.0, "find", 45.0, "mix", 80.0)))
                .worse()
                .getFirst();

        assertThat(change.detail()).isEqualTo("TreeMap.get");
        assertThat(change.detailBefore()).isEqualTo("HashMap.get");
    }

    @Test
    void findsWhatIsNoLongerUsed() {
        ProfileComparison comparison = new ProfileComparison(
                profile(500, Map.of("find", 40.0, "mix", 60.0)), profile(500, Map.of("search", 80.0, "mix", 60.0)));

        assertThat(comparison.worse())
                .extracting(change -> change.method().name())
                .containsExactly("search");
        assertThat(comparison.unused())
                .extracting(change -> change.method().name())
                .containsExactly("find");
    }

    @Test
    void averagesProcesses() {
        Profile one = profile(200, Map.of("find", 10.0));
        Profile mean = Profile.mean(List.of(one, profile(200, Map.of("find", 30.0))));

        Method find = new Method("com.acme.Index", "find", false);
        assertThat(mean.costOf(find).amount()).isCloseTo(20, within(1e-9));
        assertThat(mean.samples()).isEqualTo(400);
    }

    @Test
    void takesProfilesWithoutSamples() {
        Profile none = Profile.of(List.of(), ATTRIBUTION, 100);

        assertThat(new ProfileComparison(none, none).worse()).isEmpty();
        assertThat(new ProfileComparison(none, profile(20, Map.of("find", 100.0))).unused())
                .isEmpty();
    }

    private Profile profile(int samples, Map<String, Double> costs) {
        return bursts(samples, 1, costs);
    }

    /** Methods of {@code Index}; a method of the JDK is called by {@code Index.find}. */
    private Profile bursts(int samples, int length, Map<String, Double> costs) {
        double total = costs.values().stream().mapToDouble(Double::doubleValue).sum();
        List<Sample> drawn = new ArrayList<>();
        while (drawn.size() < samples) {
            String method = draw(costs, random.nextDouble() * total);
            for (int i = 0; i < length; i++) {
                drawn.add(new Sample(Instant.ofEpochMilli(drawn.size()), stack(method), 1, ""));
            }
        }
        return Profile.of(drawn, ATTRIBUTION, total);
    }

    private static String draw(Map<String, Double> costs, double at) {
        double left = at;
        for (String method : costs.keySet().stream().sorted().toList()) {
            left -= costs.get(method);
            if (left < 0) {
                return method;
            }
        }
        return costs.keySet().stream().sorted().toList().getLast();
    }

    private static List<Frame> stack(String method) {
        int dot = method.lastIndexOf('.');
        return dot < 0
                ? List.of(new Frame("com.acme.Index", method))
                : List.of(
                        new Frame(method.substring(0, dot), method.substring(dot + 1)),
                        new Frame("com.acme.Index", "find"));
    }
}
