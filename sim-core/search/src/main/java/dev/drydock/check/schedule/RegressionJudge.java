package dev.drydock.check.schedule;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Decides which commands of a regression script are skipped, and whether the others show that its bug is gone. */
public final class RegressionJudge {
    /** Unless one in this number of commands is possible, a script says nothing about its bug. */
    private static final int LEAST_SHARE = 3;

    /** Commands that are no evidence, because they are possible whatever the protocol does. */
    private static final String FRAMING =
            "(protocol|group|open|spare|channels|slow-disks|slow-writes|log|term|expect|show)( .*)?|start|drop|heal|mend";

    private static final String WEAK =
            " The last command, which should have shown the bug, is among them. So this order of"
                    + " events is no longer possible, but another may still show it; search again.";

    /** A command that was not possible, with its line and the reason. */
    public record Skip(int line, String command, String reason) {
        /** Returns it as one line of a list. */
        public String text() {
            return "Line " + line + ", " + command + ": " + reason + ".";
        }
    }

    private final String invariant;
    private final List<Skip> skips = new ArrayList<>();
    private int commands;
    private boolean lastSkipped;
    private boolean madeProgress;
    private String failure = "";
    private String unknownTimer = "";

    /** @param invariant as the script names it; also {@code Progress}, or the simple name of an exception */
    public RegressionJudge(String invariant) {
        this.invariant = invariant;
    }

    /** Counts the next command, and returns whether to perform it. */
    public boolean admits(Group<?, ?> group, int line, String command) {
        List<String> words = List.of(command.split(" +"));
        String obstacle = PossibleCommands.whyImpossible(group, words);
        if (!command.matches(FRAMING)) {
            commands++;
            lastSkipped = !obstacle.isEmpty();
            if (lastSkipped) {
                skips.add(new Skip(line, command, obstacle));
                if (PossibleCommands.namesUnknownTimer(group, words)) {
                    unknownTimer = words.get(2);
                }
            }
        }
        // A request to a node that is down is lost, but later clients keep their numbers.
        return obstacle.isEmpty() || PossibleCommands.hasNewClient(words);
    }

    /** Notes that an {@code expect} command has held. */
    public void met(String expectation) {
        madeProgress |= expectation.equals(Failure.PROGRESS);
    }

    /** Notes how the script has failed. */
    public void fail(String how) {
        failure = how + (how.endsWith(".") ? "" : ".");
    }

    /** Number of the commands that count, including the skipped ones. */
    public int commands() {
        return commands;
    }

    /** The commands that count, but were not possible. */
    public List<Skip> skips() {
        return List.copyOf(skips);
    }

    /** Whether the command that once showed the bug was skipped. An expectation of progress never is. */
    public boolean isEndSkipped() {
        return lastSkipped && !madeProgress;
    }

    /**
     * Returns the verdict, once all commands have been played.
     *
     * @param known the names of the invariants that were checked
     * @param hint ends the sentence about an unknown invariant, given its name and the known ones
     */
    public Verdict verdict(Group<?, ?> group, List<String> known, BiFunction<String, List<String>, String> hint) {
        boolean ofProgress = invariant.equalsIgnoreCase(FairEnding.LAW);
        boolean ofException = ThrowSite.namesException(invariant);
        // A start alone can throw an exception, and a group can be stuck from the beginning.
        boolean startSuffices = madeProgress || (ofException && !PossibleCommands.all(group, false));
        if (!failure.isEmpty()) {
            return Verdict.broken(invariant, skips.isEmpty() ? failure : failure + " " + played());
        } else if (!unknownTimer.isEmpty()) {
            return Verdict.notChecked(
                    invariant, "The protocol has no timer '" + unknownTimer + "'; correct its name, or search again.");
        } else if (ofProgress && !madeProgress) {
            return Verdict.notChecked(invariant, "A script about Progress must end with '$ expect progress'.");
        } else if (!ofProgress && !ofException && known.stream().noneMatch(invariant::equalsIgnoreCase)) {
            return Verdict.notChecked(
                    invariant, "The protocol has no invariant '" + invariant + "'" + hint.apply(invariant, known));
        } else if ((commands - skips.size()) * LEAST_SHARE < commands) {
            return Verdict.notChecked(
                    invariant, played() + " Too little is left to show that the bug is gone; search again.");
        } else if (commands == 0 && !startSuffices) {
            return Verdict.notChecked(invariant, "The script has no command that could break an invariant.");
        }
        String held = madeProgress
                ? "A new write is acknowledged, and no invariant is broken. "
                : ofException ? "No exception is thrown, and no invariant is broken. " : "No invariant is broken. ";
        return Verdict.held(invariant, new Evidence(1, "schedule"), held + played() + (isEndSkipped() ? WEAK : ""));
    }

    private String played() {
        String all = CountText.of(commands, "command");
        return skips.isEmpty()
                ? all + " played, none skipped."
                : skips.size() + " of " + all + " " + CountText.form(skips.size(), "was", "were")
                        + " not possible and skipped: " + skippedLines() + ".";
    }

    /** For example {@code lines 4, 7 to 9}. */
    private String skippedLines() {
        List<String> runs = new ArrayList<>();
        for (int first = 0, end = 1; first < skips.size(); end++) {
            int from = skips.get(first).line();
            int to = skips.get(end - 1).line();
            if (end == skips.size() || skips.get(end).line() > to + 1) {
                runs.add(from + (to == from ? "" : (to == from + 1 ? ", " : " to ") + to));
                first = end;
            }
        }
        return CountText.form(skips.size(), "line ", "lines ") + String.join(", ", runs);
    }
}
