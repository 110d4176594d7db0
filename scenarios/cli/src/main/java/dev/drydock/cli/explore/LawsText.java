package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says which laws held in a search that found no violation, and which had nothing to check.
 *
 * @param laws progress is the last
 */
record LawsText(Subject<?, ?, ?> subject, List<Verdict> laws) {
    private static final String IN_PART = "Passed in part: ";

    /** Returns the beginning of a passing headline, up to the words {@code no violation}.
     *
     * @param lack what the laws that did not hold were, such as {@code not checked} */
    String passed(String lack) {
        return passed(lack, Optional.empty());
    }

    /** Returns true if a pass is one in part: a law had nothing to check, or there is a gap. */
    boolean isPartial(Optional<String> gap) {
        return !idle().isEmpty() || gap.isPresent();
    }

    /** @param gap a further reason why it has passed only in part */
    String passed(String lack, Optional<String> gap) {
        List<String> idle = idle();
        if (!isPartial(gap)) {
            return "Passed: ";
        } else if (idle.isEmpty()) {
            return IN_PART + gap.orElseThrow() + ". There is ";
        }
        List<String> parts = new ArrayList<>();
        List<String> others = new ArrayList<>(idle);
        if (others.remove(ClientLaws.WRITES)) {
            parts.add("writes");
            others.removeAll(Group.LOG_LAWS);
        }
        if (others.remove(ClientLaws.READS) || others.remove(ClientLaws.WRITTEN)) {
            parts.add("reads");
        }
        boolean isOne = parts.isEmpty() && others.size() == 1;
        if (!others.isEmpty()) {
            parts.add(
                    others.size() == 1
                            ? "the invariant " + others.getFirst()
                            : others.size() + (parts.isEmpty() ? "" : " other") + " invariants");
        }
        String last = parts.removeLast();
        return IN_PART + (parts.isEmpty() ? "" : String.join(", ", parts) + " and ") + last
                + (isOne ? " was" : " were") + " " + lack
                + gap.map(text -> "; " + text).orElse("") + ". There is ";
    }

    /** Returns a sentence on the number of laws that had nothing to check, after a blank; empty if all had. */
    String count() {
        return idle().isEmpty()
                ? ""
                : " " + idle().size() + " of " + relevant().size() + " invariants had nothing to check.";
    }

    /** The laws of clients count if the protocol has any. */
    private List<Verdict> relevant() {
        return laws.stream()
                .filter(law -> !law.name().equals(Exploration.PROGRESS))
                .filter(law -> subject.hasClients() || !Group.CLIENT_LAWS.contains(law.name()))
                .toList();
    }

    private List<String> idle() {
        return relevant().stream()
                .filter(law -> law.status() != Verdict.Status.HELD)
                .map(Verdict::name)
                .toList();
    }

    /** Names the laws that held together, and those that were not checked by their reason. */
    List<Answer.Row> rows() {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        byReason.put("", new ArrayList<>());
        for (Verdict law : laws) {
            if (!law.name().equals(Exploration.PROGRESS)) {
                String reason = law.status() == Verdict.Status.HELD ? "" : ": " + law.detail();
                byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(law.name());
            }
        }
        byReason.values().removeIf(List::isEmpty);
        List<Answer.Row> rows = new ArrayList<>();
        byReason.forEach((reason, names) -> rows.add(new Answer.Row(
                "invariants",
                reason.isEmpty() ? Verdict.Status.HELD : Verdict.Status.UNDECIDED,
                String.join(", ", names) + reason)));
        Verdict progress = laws.getLast();
        rows.add(new Answer.Row(
                "progress",
                progress.status(),
                (progress.status() == Verdict.Status.HELD ? "" : "not checked: ") + progress.detail()));
        return rows;
    }

    List<ExploreJson.Law> json() {
        return laws.stream()
                .map(law -> new ExploreJson.Law(law.name(), law.status(), law.detail()))
                .toList();
    }

    /** @param isComplete whether a goal that was not reached cannot be */
    static Answer.Row row(Exploration.Goal goal, boolean isComplete) {
        return goal.way()
                .map(way -> new Answer.Row(
                        "goals", Verdict.Status.HELD, goal.name() + ": in " + CountText.grouped(way.steps(), "step")))
                .orElseGet(() -> isComplete
                        ? new Answer.Row("goals", Verdict.Status.BROKEN, goal.name() + ": not reachable")
                        : new Answer.Row("goals", Verdict.Status.UNDECIDED, goal.name() + ": not reached so far"));
    }
}
