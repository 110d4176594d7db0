package dev.drydock.course.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the rules say about one step. It is part of the state, because an invariant sees only states. It does not change once its
 * step has been judged.
 */
final class Findings {
    private record Breach(Rule rule, String sentence) {}

    private List<Breach> breaches = List.of();

    /** The rules that had a real case to judge. It is not compared, or a search would count each state many times. */
    private transient int occasions;

    private final transient int judged;

    /** @param judged the {@linkplain Rule#bit bits} of the rules whose breaches count */
    Findings(int judged) {
        this.judged = judged;
    }

    /** Notes that the step is a real case for a rule, if a condition holds. */
    void occasion(Rule rule, boolean condition) {
        occasions |= condition ? rule.bit() & judged : 0;
    }

    /** Notes a breach, unless the step has broken the rule already. */
    void broke(Rule rule, String sentence) {
        if ((rule.bit() & judged) != 0 && breach(rule).isEmpty()) {
            breaches = new ArrayList<>(breaches);
            breaches.add(new Breach(rule, sentence));
        }
    }

    boolean isClean() {
        return breaches.isEmpty();
    }

    int judged() {
        return judged;
    }

    boolean hadOccasion(Rule rule) {
        return (occasions & rule.bit()) != 0;
    }

    Optional<String> breach(Rule rule) {
        for (int place = 0; place < breaches.size(); place++) {
            if (breaches.get(place).rule() == rule) {
                return Optional.of(breaches.get(place).sentence());
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Findings findings && breaches.equals(findings.breaches);
    }

    @Override
    public int hashCode() {
        return breaches.size();
    }

    @Override
    public String toString() {
        return breaches.toString();
    }
}
