package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Nodes with pods on them, in few words, for tables of cases.
 *
 * <ul>
 *   <li>Nodes: {@code a zone=1; b zone=2 cordoned}. The label {@code node} is the name unless a node has {@code -node}.
 *   <li>Pods: {@code a: foo, foo bar; b: foo=1 terminating}; each has the labels that are named.
 *   <li>Selectors: {@code foo} (exists), {@code !foo}, {@code foo=1/2} (in), {@code foo!=1/2} (not in), joined by {@code &}.
 * </ul>
 */
final class SchedulerHarness {
    private final List<String> names = new ArrayList<>();
    final NodeTable nodes;
    private long pods;

    SchedulerHarness(String nodes) {
        List<MachineSpec> machines = new ArrayList<>();
        List<Boolean> cordoned = new ArrayList<>();
        for (String each : split(nodes, ";")) {
            List<String> words = split(each, " ");
            SortedMap<String, String> labels = labels(words.subList(1, words.size()));
            cordoned.add(labels.remove("cordoned") != null);
            if (labels.remove("-node") == null) {
                labels.put("node", words.getFirst());
            }
            names.add(words.getFirst());
            MachineSpec machine = MachineSpec.of(words.getFirst(), Resources.of(4_000, 8L << 30));
            for (var label : labels.entrySet()) {
                machine = machine.labelled(label.getKey(), label.getValue());
            }
            machines.add(machine);
        }
        this.nodes = new NodeTable(machines);
        for (int i = 0; i < names.size(); i++) {
            this.nodes.state(i, List.of(), cordoned.get(i));
        }
    }

    /** Adds pods to nodes. */
    SchedulerHarness with(String text) {
        return with(text, labels -> pod(labels, KubeTerms.DEFAULT));
    }

    /** Adds pods that have more than labels to nodes. */
    SchedulerHarness with(String text, Function<String, PodClass> kind) {
        for (String node : split(text, ";")) {
            List<String> parts = split(node, ":");
            for (String labels : parts.size() < 2 ? List.<String>of() : split(parts.get(1), ",")) {
                boolean terminating = labels.endsWith(" terminating");
                PodClass pod = kind.apply(labels.replace(" terminating", ""));
                nodes.add(names.indexOf(parts.getFirst()), new PlacedPod(pods++, pod, pods, terminating));
            }
        }
        return this;
    }

    /** Returns the nodes that a plugin accepts, with {@code !} for refused ones that no removal of pods could help. */
    String accepted(Filter filter, PodClass pod) {
        List<String> accepted = new ArrayList<>();
        boolean refuses = filter.prepare(pod, nodes);
        for (int i = 0; i < names.size(); i++) {
            NodeInfo node = nodes.node(i);
            if (!refuses || filter.refuses(pod, node) == null) {
                accepted.add(names.get(i));
            } else if (!filter.isResolvable(pod, node)) {
                accepted.add("!" + names.get(i));
            }
        }
        return String.join(" ", accepted);
    }

    /** Returns the normalised scores of these nodes, which are the feasible ones. */
    List<Long> scores(Score score, PodClass pod, String feasible) {
        int[] numbers = split(feasible, " ").stream().mapToInt(names::indexOf).toArray();
        long[] scores = new long[numbers.length];
        if (score.prepare(pod, nodes, numbers, numbers.length)) {
            for (int i = 0; i < numbers.length; i++) {
                scores[i] = score.score(pod, nodes.node(numbers[i]));
            }
            score.normalise(scores, numbers.length);
        }
        return Arrays.stream(scores).boxed().toList();
    }

    static PodClass pod(String labels, KubeTerms terms) {
        return new PodClass("", labels(split(labels, " ")), Resources.NONE, Resources.NONE, List.of(), terms);
    }

    static KubeTerms spreading(Spread... spreads) {
        return KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .spreads(List.of(spreads))
                .build();
    }

    /** Returns the same terms, restricted to nodes chosen by a selector. */
    static KubeTerms on(KubeTerms terms, String selector) {
        Affinity affinity = terms.affinity();
        List<NodeTerm> nodes = selector.isEmpty() ? List.of() : List.of(new NodeTerm(selector(selector), 0));
        return KubeTermsBuilder.builder(terms)
                .affinity(new Affinity(
                        nodes,
                        affinity.preferredNodes(),
                        affinity.requiredPods(),
                        affinity.preferredPods(),
                        affinity.requiredApart(),
                        affinity.preferredApart()))
                .build();
    }

    /** Parses terms such as {@code service in region}, separated by commas. */
    static List<PodTerm> terms(String text) {
        return split(text, ",").stream()
                .map(term -> split(term, " in "))
                .map(parts -> new PodTerm(selector(parts.getFirst()), parts.getLast(), 0))
                .toList();
    }

    static List<Requirement> selector(String text) {
        return split(text, "&").stream().map(SchedulerHarness::requirement).toList();
    }

    private static Requirement requirement(String text) {
        List<String> parts = split(text, "!?=");
        if (parts.size() == 2) {
            Operator operator = text.contains("!=") ? Operator.NOT_IN : Operator.IN;
            return new Requirement(parts.getFirst(), operator, split(parts.getLast(), "/"));
        }
        return text.startsWith("!")
                ? new Requirement(text.substring(1), Operator.DOES_NOT_EXIST, List.of())
                : new Requirement(text, Operator.EXISTS, List.of());
    }

    static SortedMap<String, String> labels(List<String> words) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            labels.put(parts[0], parts.length < 2 ? "" : parts[1]);
        }
        return labels;
    }

    static List<String> split(String text, String by) {
        return Arrays.stream(text.split(by, -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }
}
