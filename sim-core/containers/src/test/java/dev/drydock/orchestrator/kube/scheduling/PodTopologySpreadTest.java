package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodAssigned;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.PodDeleted;
import dev.drydock.orchestrator.kube.scheduling.ClusterEvent.TaintsChanged;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of Kubernetes' own tests (plugins/podtopologyspread: filtering_test.go, scoring_test.go), and some more. */
class PodTopologySpreadTest {
    private static final String TWO_ZONES = "a zone=1; b zone=1; x zone=2; y zone=2";

    /** {@code node 1 foo}: topology label, maxSkew, selector; then {@code min=3}, {@code any-affinity}, {@code taints}. */
    private static Spread spread(String text, boolean required) {
        List<String> words = SchedulerHarness.split(text, " ");
        int min = words.stream()
                .filter(word -> word.startsWith("min="))
                .mapToInt(word -> Integer.parseInt(word.substring(4)))
                .findFirst()
                .orElse(0);
        return new Spread(
                Integer.parseInt(words.get(1)),
                words.getFirst(),
                required,
                SchedulerHarness.selector(words.get(2)),
                min,
                !words.contains("any-affinity"),
                words.contains("taints"));
    }

    private static KubeTerms spreading(String constraints, boolean required) {
        return SchedulerHarness.spreading(SchedulerHarness.split(constraints, ",").stream()
                .map(each -> spread(each, required))
                .toArray(Spread[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # one constraint
        a: foo, foo; b: foo; y: foo, foo, foo             | foo     | zone 1 foo            | a b x y
        a: foo, foo; b: foo; y: foo, foo                  | foo     | zone 1 foo            | x y
        a: foo, foo; b: foo; y: foo, foo, foo             | foo     | node 1 foo            | x
        a: foo, foo; b: foo; y: foo, foo, foo             | foo     | node 2 foo            | b x
        # the pod itself does not count
        a: foo, foo; b: foo; y: foo, foo, foo             | bar     | node 1 foo            | b x
        # pods that are terminating do not count
        a: foo terminating; b: foo; x: foo; y: foo        | foo     | node 1 foo            | a
        # fewer domains than there must be
        a: foo, foo; b: foo, foo; x: foo; y: foo          | foo     | node 2 foo min=5      | x y
        a: foo, foo; b: foo, foo; x: foo; y: foo          | foo     | node 2 foo min=4      | a b x y
        a: foo; b: foo; y: foo                            | foo     | zone 2 foo min=3      | x y
        a: foo; b: foo; y: foo                            | foo     | zone 2 foo min=1      | a b x y
        # two constraints
        a: foo, foo; b: foo; y: foo, foo, foo             | foo     | zone 1 foo, node 1 foo | x
        a: foo, foo; b: foo; y: foo, foo, foo, foo        | foo     | zone 1 foo, node 1 foo |
        a: foo; y: bar                                    | foo bar | zone 1 foo, node 1 bar | x
        a: foo; x: bar; y: bar                            | foo bar | zone 1 foo, node 1 bar |
        a: foo, foo bar; y: foo, foo bar, foo             | foo bar | zone 1 foo, node 1 bar | b
        a: foo; x: bar; y: bar                            | bar     | zone 1 foo, node 1 bar | a b
        a: foo bar, foo; b: foo bar; y: foo, foo bar, foo | foo bar | zone 1 bar, zone 1 foo | x y
        a: foo bar, foo; b: foo bar; y: foo, foo bar, foo, foo | foo bar | zone 1 bar, zone 1 foo |
        # a selector that chooses nothing asks for the label only
        a: foo, foo                                       | foo     | zone 1 foo!=/&foo=/&!foo | a b x y
        """)
    void acceptsNodesThatStayWithinTheSkew(String pods, String labels, String constraints, String accepted) {
        PodClass pod = SchedulerHarness.pod(labels, spreading(constraints, true));

        assertThat(new SchedulerHarness(TWO_ZONES).with(pods).accepted(new PodTopologySpread(), pod))
                .isEqualTo(accepted == null ? "" : accepted);
    }

    /**
     * Which nodes count; the filters for affinity and taints are not run, so that nodes that they would refuse are
     * accepted here.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # nodes that the pod's affinity rules out count neither as domains nor with their pods
        a; b; x; y                    | a: foo, foo; b: foo; y: foo, foo, foo | node 1 foo | node=a/y  | a b x
        a zone=1; b zone=1; x zone=2; y zone=2 | b: foo, foo; y: foo      | zone 1 foo              | node!=b  | a b
        a foo; b foo; x foo; y        | a: foo; b: foo; y: foo            | node 1 foo              | foo      | x y
        a foo; b foo; x foo; y        | a: foo; b: foo; y: foo            | node 1 foo any-affinity | foo      | x
        # nodes with taints count unless the constraint says otherwise
        a; b; x; y cordoned           | a: foo; b: foo; y: foo            | node 1 foo taints       |          | x y
        a; b; x; y cordoned           | a: foo; b: foo; y: foo            | node 1 foo              |          | x
        # each constraint has policies of its own
        a zone=1 foo; b zone=1 foo; x zone=2 foo; y zone=2   | a: foo; b: foo; y: foo | zone 1 foo, node 1 foo any-affinity | foo | x
        a zone=1; b zone=1; x zone=2; y zone=2 cordoned      | a: foo; b: foo; y: foo | zone 1 foo taints, node 1 foo | | x
        a zone=1 foo; b zone=1; x zone=2 foo; y zone=2 foo   | a: foo; b: foo; y: foo | zone 1 foo, node 1 foo | foo | b x
        # a node without one of the labels does not count, and no removal of pods helps it
        a zone=1; b zone=1; x zone=2 -node; y zone=2         | a: foo; y: foo         | zone 1 foo, node 1 foo | | b !x
        """)
    void countsNodesByPolicy(String nodes, String pods, String constraints, String selector, String accepted) {
        KubeTerms terms = SchedulerHarness.on(spreading(constraints, true), selector == null ? "" : selector);

        assertThat(new SchedulerHarness(nodes)
                        .with(pods)
                        .accepted(new PodTopologySpread(), SchedulerHarness.pod("foo", terms)))
                .isEqualTo(accepted);
    }

    /** With matchLabelKeys and pod-template-hash, the pods of one template are spread evenly. */
    @Test
    void countsPodsOfTheSameRevisionByMatchLabelKeys() {
        List<Requirement> selector = new ArrayList<>(SchedulerHarness.selector("app"));
        selector.add(new Requirement(Labels.POD_TEMPLATE_HASH, Operator.OWN, List.of()));
        Spread spread = new Spread(1, "node", true, selector, 0);
        SchedulerHarness harness =
                new SchedulerHarness("a; b").with("a: app pod-template-hash=1; b: app pod-template-hash=2");

        assertThat(harness.accepted(
                        new PodTopologySpread(),
                        SchedulerHarness.pod("app pod-template-hash=1", SchedulerHarness.spreading(spread))))
                .isEqualTo("b");
        assertThat(harness.accepted(
                        new PodTopologySpread(), SchedulerHarness.pod("app", SchedulerHarness.spreading(spread))))
                .isEqualTo("a b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a; b       |                                                     | a b     | node 1 foo | 100 100
        a; b; c; d | a: foo, foo; b: foo; d: foo, foo, foo               | a b c d | node 1 foo | 20 60 100 0
        a; b; c; d | a: foo, foo; b: foo; d: foo, foo, foo               | a b c d | node 2 foo | 33 66 100 16
        a; b; c; d | a: foo, foo, foo, foo; b: foo, foo, foo; c: foo, foo; d: foo | a b c d | node 3 foo | 44 66 77 100
        # pods on nodes that are not feasible count in their zone
        a; b; x; y | a: foo, foo, foo, foo; b: foo, foo; x: foo; y: foo, foo, foo | a b x | node 1 foo | 33 83 100
        a zone=1; b zone=1; x zone=2; y zone=2 | a: foo, foo, foo, foo; b: foo, foo; x: foo; y: foo, foo, foo | a b x | zone 1 foo | 75 75 100
        a zone=1; b zone=1; x zone=2; y zone=2 | a: foo, foo; b: foo; x: foo, foo; y: foo, foo, foo, foo | a x | zone 1 foo, node 1 foo | 100 63
        a zone=1; b zone=1; x zone=2; y zone=2 | a: foo bar, foo; b: foo bar; y: foo, foo bar, foo | a x | zone 1 foo, zone 1 bar | 85 100
        a zone=1; b zone=1; x zone=2; y zone=2 | a: foo; b: foo bar; y: foo, bar | a b x y | zone 1 foo, node 1 bar | 60 20 100 60
        a zone=1; b zone=1; x zone=2; y zone=2 | b: bar; x: foo; y: foo bar | a b x y | zone 1 foo, node 1 bar | 100 60 40 0
        a zone=1; b zone=1; x zone=2; y zone=2 | a: foo; b: foo bar; y: foo, bar | a b x | zone 1 foo, node 1 bar | 50 25 100
        # a node without the label gets nothing
        a; b -node; x; y | a: foo, foo, foo, foo; b: foo, foo; x: foo; y: foo, foo, foo | a b x | node 1 foo | 16 0 100
        # pods that are terminating do not count
        a; b       | a: foo terminating; b: foo                          | a b     | node 1 foo | 100 0
        # nodes with taints count unless the constraint says otherwise
        a; b; c cordoned | a: foo, foo; b: foo; c: foo                   | a b c   | node 1 foo taints | 0 33 100
        a; b; c cordoned | a: foo, foo; b: foo; c: foo                   | a b c   | node 1 foo | 66 100 100
        """)
    void prefersNodesWithFewPods(String nodes, String pods, String feasible, String constraints, String scores) {
        SchedulerHarness harness = new SchedulerHarness(nodes).with(pods == null ? "" : pods);

        assertThat(harness.scores(
                        new PodTopologySpread(), SchedulerHarness.pod("foo", spreading(constraints, false)), feasible))
                .containsExactlyElementsOf(SchedulerHarness.split(scores, " ").stream()
                        .map(Long::valueOf)
                        .toList());
    }

    @Test
    void countsPodsOfItsOwnNamespace() {
        String here = " " + PodTerm.NAMESPACE + "=here";
        SchedulerHarness harness =
                new SchedulerHarness("a; b").with("a: foo" + here + "; b: foo " + PodTerm.NAMESPACE + "=there");

        assertThat(harness.accepted(
                        new PodTopologySpread(), SchedulerHarness.pod("foo" + here, spreading("node 1 foo", true))))
                .isEqualTo("b");
    }

    @Test
    void spreadsReplicasByDefaultWithASkewOfThree() {
        SchedulerHarness harness =
                new SchedulerHarness("a; b; c; d").with("a: x, x, x, x; b: x, x, x; c: x, x; d: x", this::replica);

        assertThat(harness.scores(new PodTopologySpread(), replica("x"), "a b c d"))
                .containsExactly(44L, 66L, 77L, 100L);
    }

    /** A pod without constraints is spread relative to its ReplicaSet: old revisions do not count. */
    @Test
    void spreadsEachRevisionByDefault() {
        SchedulerHarness harness =
                new SchedulerHarness("a; b").with("a: pod-template-hash=1; b: pod-template-hash=2", this::replica);

        assertThat(harness.scores(new PodTopologySpread(), replica("pod-template-hash=2"), "a b"))
                .isEqualTo(List.of(100L, 66L));
        assertThat(harness.scores(new PodTopologySpread(), replica("pod-template-hash=3"), "a b"))
                .isEqualTo(List.of(100L, 100L));
    }

    /** Only pods created by a ReplicaSet or StatefulSet are spread by default. */
    @Test
    void aPodOfItsOwnIsNotSpreadByDefault() {
        SchedulerHarness harness = new SchedulerHarness("a topology.kubernetes.io/zone=1; b");

        assertThat(harness.scores(new PodTopologySpread(), replica("foo"), "a b"))
                .isEqualTo(List.of(33L, 100L));
        assertThat(harness.scores(new PodTopologySpread(), replica("foo").single(), "a b"))
                .isEqualTo(List.of(0L, 0L));
    }

    private PodClass replica(String labels) {
        return new PodClass(
                "web",
                SchedulerHarness.labels(SchedulerHarness.split(labels, " ")),
                Resources.NONE,
                Resources.NONE,
                List.of(),
                KubeTerms.DEFAULT);
    }

    @Test
    void retriesAfterWhatChangesTheCounts() {
        PodTopologySpread plugin = new PodTopologySpread();
        PodClass pod = SchedulerHarness.pod("foo", spreading("zone 1 foo", true));
        PodClass counted = SchedulerHarness.pod("foo", KubeTerms.DEFAULT);
        PodClass other = SchedulerHarness.pod("bar", KubeTerms.DEFAULT);
        List<Taint> none = List.of();

        assertThat(plugin.isWorthRetrying(pod, new PodAssigned(counted))).isTrue();
        assertThat(plugin.isWorthRetrying(pod, new PodAssigned(other))).isFalse();
        assertThat(plugin.isWorthRetrying(pod, new PodDeleted(counted))).isTrue();
        assertThat(plugin.isWorthRetrying(pod, new PodDeleted(other))).isFalse();
        SortedMap<String, String> inZone = SchedulerHarness.labels(List.of("zone=1"));
        assertThat(plugin.isWorthRetrying(pod, new TaintsChanged(inZone, none, none)))
                .isTrue();
        assertThat(plugin.isWorthRetrying(pod, new TaintsChanged(SchedulerHarness.labels(List.of()), none, none)))
                .isFalse();
    }
}
