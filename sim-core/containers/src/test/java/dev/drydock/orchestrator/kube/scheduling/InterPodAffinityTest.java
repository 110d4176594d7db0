package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodAssigned;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of Kubernetes' own tests (plugins/interpodaffinity: filtering_test.go, scoring_test.go), and some more. */
class InterPodAffinityTest {
    private static PodClass requiring(String labels, String near, String apart) {
        return pod(
                labels,
                SchedulerHarness.terms(near == null ? "" : near),
                List.of(),
                SchedulerHarness.terms(apart == null ? "" : apart),
                List.of());
    }

    private static PodClass pod(
            String labels, List<PodTerm> near, List<PodTerm> rather, List<PodTerm> apart, List<PodTerm> ratherApart) {
        Affinity affinity = new Affinity(List.of(), List.of(), near, rather, apart, ratherApart);
        return SchedulerHarness.pod(
                labels == null ? "" : labels,
                KubeTermsBuilder.builder(KubeTerms.DEFAULT).affinity(affinity).build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # pods there                       | labels        | near                                    | apart | accepted
        a: service=scan                    | security      | service=scan/other in zone              |       | a b !x
        a: service=scan                    | security      | service!=other in zone                  |       | a b !x
        a: service=scan                    | service=scan  | service=virus in zone                   |       | !a !b !x
        # one pod must match all terms
        a: service=scan                    | security      | service&!wrong in zone, service=scan in zone |  | a b !x
        a: service=scan                    | security      | service&!wrong in zone, service=virus in zone | | !a !b !x
        a: cache; b: queue                 | worker        | cache in zone, queue in zone            |       | !a !b !x
        a: cache queue                     | worker        | cache in zone, queue in node            |       | a !b !x
        # the first pod of a series that wants to be near itself goes anywhere with the labels
        a: foo                             | foo service   | foo in zone, service in zone            |       | a b x
        a: foo                             | foo service   | foo in rack, service in rack            |       | !a !b !x
        a: foo service                     | foo service   | foo in zone, service in zone            |       | a b !x
        # a pod that is terminating is still there
        a: cache terminating               | worker        | cache in zone                           |       | a b !x
        # any match of a term keeps pods apart
        a: foo                             | bar           |                                         | foo in zone | x
        a: foo service                     | bar           |                                         | foo in zone, service in node | x
        a: foo; x: bar                     | baz           |                                         | foo in node, bar in zone | b
        a: foo                             | bar           |                                         | foo in rack | a b x
        a: foo terminating                 | bar           |                                         | foo in node | b x
        """)
    void choosesNodesByThePodsNearby(String there, String labels, String near, String apart, String accepted) {
        SchedulerHarness harness = new SchedulerHarness("a zone=1; b zone=1; x zone=2").with(there);

        assertThat(harness.accepted(new InterPodAffinity(), requiring(labels, near, apart)))
                .isEqualTo(accepted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        foo     | foo in zone              | x
        foo     | foo in node              | b x
        foo     | foo in rack              | a b x
        foo bar | foo in rack, bar in node | b x
        foo bar | foo in zone, bar in node | x
        baz     | foo in zone              | a b x
        """)
    void respectsWhatPodsThatAreThereWant(String labels, String apartFrom, String accepted) {
        SchedulerHarness harness = new SchedulerHarness("a zone=1; b zone=1; x zone=2")
                .with("a: there", each -> requiring(each, null, apartFrom));

        assertThat(harness.accepted(new InterPodAffinity(), SchedulerHarness.pod(labels, KubeTerms.DEFAULT)))
                .isEqualTo(accepted);
    }

    private static List<PodTerm> weighted(int weight, String terms) {
        return SchedulerHarness.terms(terms).stream()
                .map(term -> new PodTerm(term.selector(), term.topologyKey(), weight))
                .toList();
    }

    @Test
    void scoresWhatPodsWouldRather() {
        String nodes = "a region=1; b region=2; c az=1";
        String pods = "a: security=1; b: security=2; c: security=1";
        PodClass plain = pod("security=1", List.of(), weighted(5, "security=1 in region"), List.of(), List.of());
        assertThat(new SchedulerHarness(nodes).with(pods).scores(new InterPodAffinity(), plain, "a b c"))
                .containsExactly(100L, 0L, 0L);

        List<PodTerm> two = List.of(
                weighted(8, "security!=1&security=2 in region").getFirst(),
                weighted(2, "security&!wrong in region").getFirst());
        assertThat(new SchedulerHarness(nodes)
                        .with(pods)
                        .scores(
                                new InterPodAffinity(),
                                pod("security=1", List.of(), two, List.of(), List.of()),
                                "a b c"))
                .containsExactly(20L, 100L, 0L);

        PodClass apart = pod("security=1", List.of(), List.of(), List.of(), weighted(5, "security=1 in az"));
        assertThat(new SchedulerHarness("a az=1; b region=1")
                        .with("a: security=1; b: security=1")
                        .scores(new InterPodAffinity(), apart, "a b"))
                .containsExactly(0L, 100L);
    }

    /** Existing pods add the weights of their preferred terms, and 1 for each required term. */
    @Test
    void scoresWhatPodsThatAreThereWouldRather() {
        PodClass incoming = SchedulerHarness.pod("security=1", KubeTerms.DEFAULT);
        SchedulerHarness preferring = new SchedulerHarness("a region=1; b region=2; c az=1")
                .with(
                        "a: security=2; b: security=1",
                        labels -> pod(labels, List.of(), weighted(6, labels + " in region"), List.of(), List.of()));
        assertThat(preferring.scores(new InterPodAffinity(), incoming, "a b c")).containsExactly(0L, 100L, 0L);

        SchedulerHarness requiring = new SchedulerHarness("a region=1; b region=2; c az=1")
                .with(
                        "a: security=1; b: security=2",
                        labels -> requiring(labels, "security=1/x in region, security&!wrong in region", null));
        assertThat(requiring.scores(new InterPodAffinity(), incoming, "a b c")).containsExactly(100L, 100L, 0L);
    }

    /** matchLabelKeys and mismatchLabelKeys compare with the pod's own labels, if it has them. */
    @Test
    void comparesWithOwnLabels() {
        SchedulerHarness harness = new SchedulerHarness("a; b").with("a: app tenant=1; b: app tenant=2");

        assertThat(harness.accepted(new InterPodAffinity(), apartFromTenant(Operator.OWN, "app tenant=1")))
                .isEqualTo("b");
        assertThat(harness.accepted(new InterPodAffinity(), apartFromTenant(Operator.NOT_OWN, "app tenant=1")))
                .isEqualTo("a");
        assertThat(harness.accepted(new InterPodAffinity(), apartFromTenant(Operator.OWN, "app")))
                .isEmpty();
    }

    /** Selectors choose pods of the same namespace unless they name others. */
    @Test
    void choosesPodsOfItsOwnNamespace() {
        String here = PodTerm.NAMESPACE + "=here";
        SchedulerHarness harness = new SchedulerHarness("a; b; c")
                .with("a: cache " + here + "; b: cache " + PodTerm.NAMESPACE + "=there; c: web " + here);

        assertThat(harness.accepted(new InterPodAffinity(), requiring(here, null, "cache in node")))
                .isEqualTo("b c");
        assertThat(harness.accepted(
                        new InterPodAffinity(), requiring(here, null, "cache&" + PodTerm.NAMESPACE + "=there in node")))
                .isEqualTo("a c");
        assertThat(harness.accepted(
                        new InterPodAffinity(), requiring(here, null, "cache&" + PodTerm.NAMESPACE + " in node")))
                .isEqualTo("c");
    }

    private static PodClass apartFromTenant(Operator operator, String labels) {
        List<Requirement> selector = List.of(
                new Requirement("app", Operator.EXISTS, List.of()), new Requirement("tenant", operator, List.of()));
        return pod(labels, List.of(), List.of(), List.of(new PodTerm(selector, "node", 0)), List.of());
    }

    @Test
    void retriesAfterPodsThatMatter() {
        InterPodAffinity plugin = new InterPodAffinity();
        PodClass follower = requiring("follower", "cache in zone, queue in zone", null);
        assertThat(plugin.isWorthRetrying(
                        follower, new PodAssigned(SchedulerHarness.pod("cache queue", KubeTerms.DEFAULT))))
                .isTrue();
        assertThat(plugin.isWorthRetrying(follower, new PodAssigned(SchedulerHarness.pod("cache", KubeTerms.DEFAULT))))
                .isFalse();
        assertThat(plugin.isWorthRetrying(
                        follower, new PodDeleted(SchedulerHarness.pod("cache queue", KubeTerms.DEFAULT))))
                .isFalse();

        PodClass loner = requiring("loner", null, "noisy in zone");
        PodClass noisy = SchedulerHarness.pod("noisy", KubeTerms.DEFAULT);
        assertThat(plugin.isWorthRetrying(loner, new PodDeleted(noisy))).isTrue();
        assertThat(plugin.isWorthRetrying(loner, new PodAssigned(noisy))).isFalse();
        assertThat(plugin.isWorthRetrying(noisy, new PodDeleted(loner))).isTrue();
    }
}
