package dev.drydock.manifest.change;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.Target;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Determines the effect of deploying changed files on each workload. */
public final class Consequences {
    /** Short keys such as the image explain an effect better than deeply nested ones. */
    private static final Comparator<String> SHORT_FIRST = Comparator.comparingInt(
                    (String key) -> key.split("\\.", -1).length)
            .thenComparing(Comparator.naturalOrder());

    private Consequences() {}

    /**
     * Returns the effect on each workload: those of the new files in their order, followed by those that only the old
     * files have.
     */
    public static List<Consequence> of(List<Definition> before, List<Definition> after, Target target) {
        DeployRules rules = DeployRules.by(target);
        Map<String, Definition> old = new LinkedHashMap<>();
        before.forEach(each -> old.put(each.name(), each));
        List<Consequence> all = new ArrayList<>();
        for (Definition each : after) {
            Definition was = old.remove(each.name());
            all.add(was == null ? whole(each, DeployEffect.CREATED, rules) : between(was, each, rules));
        }
        followOthers(all, after, rules);
        old.values().forEach(each -> all.add(whole(each, DeployEffect.LEFT, rules)));
        return all;
    }

    /** Propagates replacements to dependent workloads, transitively. */
    private static void followOthers(List<Consequence> all, List<Definition> after, DeployRules rules) {
        Deque<String> replaced = new ArrayDeque<>();
        all.stream()
                .filter(each -> each.effect() == DeployEffect.REPLACED)
                .forEach(each -> replaced.add(each.workload()));
        while (!replaced.isEmpty()) {
            String other = replaced.remove();
            for (int i = 0; i < after.size(); i++) {
                Consequence now = all.get(i);
                Optional<Map.Entry<String, DeployEffect>> then = rules.whenReplaced(after.get(i), other)
                        .filter(each -> each.getValue().compareTo(now.effect()) > 0);
                if (then.isPresent()) {
                    DeployEffect effect = then.get().getValue();
                    all.set(
                            i,
                            new Consequence(
                                    now.workload(), effect, List.of(then.get().getKey()), other + " is replaced"));
                    if (effect == DeployEffect.REPLACED) {
                        replaced.add(now.workload());
                    }
                }
            }
        }
    }

    private static Consequence whole(Definition workload, DeployEffect effect, DeployRules rules) {
        return new Consequence(workload.name(), effect, List.of(), rules.note(workload, effect));
    }

    private static Consequence between(Definition before, Definition after, DeployRules rules) {
        if (!before.kind().equals(after.kind())) {
            return new Consequence(
                    after.name(),
                    DeployEffect.CREATED,
                    List.of("kind"),
                    "the " + before.kind() + " of this name keeps running beside it: delete it");
        }
        TreeSet<String> keys = new TreeSet<>(before.values().keySet());
        keys.addAll(after.values().keySet());
        DeployEffect heaviest = DeployEffect.UNCHANGED;
        List<String> reasons = new ArrayList<>();
        for (String key : keys) {
            if (Objects.equals(before.values().get(key), after.values().get(key))) {
                continue;
            }
            DeployEffect effect = rules.of(after, key);
            if (effect.compareTo(heaviest) > 0) {
                heaviest = effect;
                reasons.clear();
            }
            if (effect == heaviest) {
                reasons.add(rules.shown(key));
            }
        }
        List<String> all = List.copyOf(reasons);
        reasons.removeIf(key -> all.stream().anyMatch(other -> other.startsWith(key + ".")));
        reasons.sort(SHORT_FIRST);
        return new Consequence(after.name(), heaviest, reasons, rules.note(after, heaviest) + rules.caveat(reasons));
    }
}
