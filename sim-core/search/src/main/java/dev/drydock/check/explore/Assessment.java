package dev.drydock.check.explore;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SearchGoal;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says what the findings of a search are evidence for. */
final class Assessment {
    private final List<String> invariants;
    private final List<String> goals;
    private final SearchBounds bounds;
    private final Reductions reductions;
    private final ClientStyle style;
    private final boolean endsWithRead;
    private final Map<String, String> unsearchable = new LinkedHashMap<>();
    private Optional<String> notFolded = Optional.empty();

    <S> Assessment(
            List<Invariant<S>> invariants,
            List<SearchGoal<S>> goals,
            SearchBounds bounds,
            Reductions reductions,
            ClientStyle style,
            boolean endsWithRead) {
        this.reductions = reductions;
        this.style = style;
        this.endsWithRead = endsWithRead;
        this.invariants = invariants.stream().map(Invariant::name).toList();
        this.goals = goals.stream().map(SearchGoal::name).toList();
        this.bounds = bounds;
    }

    void notFolded(String why) {
        notFolded = Optional.of(why);
        reductions.drop(why, Switch.FOLD);
    }

    void unsearchable(List<String> laws, String why) {
        laws.forEach(law -> unsearchable.put(law, why));
    }

    Exploration of(Exploration.End end, Findings findings, int renamings) {
        if (findings.violations.isEmpty()) {
            findings.inEnding.ifPresent(
                    found -> findings.violations.put(found.failure().law(), found));
        }
        List<Verdict> laws = new ArrayList<>();
        Stream.concat(invariants.stream(), style.laws().stream()).forEach(law -> laws.add(verdict(law, end, findings)));
        List<String> gaps = gaps(findings, laws);
        laws.add(verdict(Exploration.PROGRESS, end, findings));
        return new Exploration(
                bounds,
                end,
                findings.progress,
                List.copyOf(findings.violations.values()),
                List.copyOf(laws),
                IntStream.range(0, goals.size())
                        .mapToObj(goal ->
                                new Exploration.Goal(goals.get(goal), Optional.ofNullable(findings.reached.get(goal))))
                        .toList(),
                gaps,
                renamings,
                notFolded,
                (findings.deeds & (Transition.HAS_TERM | Transition.BEYOND)) != 0,
                findings.nodeStates,
                findings.rememberedBytes,
                reductions.all());
    }

    private Verdict verdict(String law, Exploration.End end, Findings findings) {
        Exploration.Violation violation = findings.violations.get(law);
        if (violation != null) {
            return Verdict.broken(law, violation.failure().how());
        } else if (unsearchable.containsKey(law)) {
            return Verdict.notChecked(law, "it cannot be searched, because " + unsearchable.get(law));
        }
        Optional<String> lack = lack(law, findings);
        if (lack.isPresent() && (end == Exploration.End.COMPLETE || law.equals(Exploration.PROGRESS))) {
            return Verdict.notChecked(law, lack.get());
        } else if (end != Exploration.End.COMPLETE) {
            return Verdict.notChecked(law, "the search was not complete");
        } else if (isForgotten(law, findings)) {
            return Verdict.notChecked(law, "what it remembers was not part of the states");
        }
        return law.equals(Exploration.PROGRESS)
                ? Verdict.held(
                        law,
                        new Evidence(findings.endings, "ending"),
                        (style.isLog() ? "a new write follows all acknowledged ones" : "a new write is acknowledged")
                                + (endsWithRead ? ", and a read is answered, in %s" : " in %s"))
                : Verdict.held(law, new Evidence(findings.progress.states(), "state"), "it holds in %s");
    }

    /** Whether states that the law tells apart were taken for one. Endings ask the laws of clients what must survive. */
    private boolean isForgotten(String law, Findings findings) {
        return !bounds.has(Switch.LAW_MEMORY)
                && findings.rememberingLaws.contains(law.equals(Exploration.PROGRESS) ? ClientLaws.WRITES : law);
    }

    /** Returns why a law had nothing to check. */
    private Optional<String> lack(String law, Findings findings) {
        boolean own = invariants.contains(law);
        if (own) {
            return unless(!findings.idleLaws.contains(law), "no step changes what it watches");
        }
        return switch (law) {
            case Exploration.PROGRESS ->
                unless(bounds.has(Switch.PROGRESS), bounds.get(Bound.WRITES) == 0 ? "no client writes" : "it is off");
            case ClientLaws.READS, ClientLaws.WRITTEN ->
                unless(did(findings, NodeStep.ANSWERS_READ), "no read is answered");
            case ClientLaws.WRITES -> unless(did(findings, NodeStep.ACKNOWLEDGES_WRITE), "no write is acknowledged");
            default -> unless(did(findings, NodeStep.APPLIES), "no command is applied");
        };
    }

    private List<String> gaps(Findings findings, List<Verdict> laws) {
        List<String> gaps = new ArrayList<>();
        unsearchable.forEach((law, why) -> gaps.add(law + " cannot be searched, because " + why));
        if (bounds.get(Bound.WRITES) > 0 && !did(findings, NodeStep.ACKNOWLEDGES_WRITE)) {
            gaps.add("no write is acknowledged within these bounds");
        }
        if (bounds.get(Bound.READS) > 0 && !did(findings, NodeStep.ANSWERS_READ)) {
            gaps.add("no read is answered within these bounds");
        }
        if (bounds.get(Bound.CAS) > 0 && !did(findings, NodeStep.SWAPS)) {
            gaps.add("no compare-and-set succeeds within these bounds");
        }
        if (laws.stream().anyMatch(law -> isForgotten(law.name(), findings))) {
            gaps.add("what the invariants remember was not part of the states");
        }
        if (bounds.get(Bound.CORRUPTIONS) == 0 && did(findings, NodeStep.HALTS)) {
            gaps.add("a node halts although its journal is intact");
        }
        if (gaps.isEmpty()
                && laws.stream().noneMatch(law -> lack(law.name(), findings).isEmpty())) {
            gaps.add("no invariant has anything to check within these bounds");
        }
        return List.copyOf(gaps);
    }

    private static boolean did(Findings findings, int deed) {
        return (findings.deeds & deed) != 0;
    }

    private static Optional<String> unless(boolean fine, String why) {
        return fine ? Optional.empty() : Optional.of(why);
    }
}
