package dev.drydock.player.own;

import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Regression.Outcome;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plays the commands of a regression script, skips those that are no longer possible, and gives the verdict. */
final class RegressionRun {
    /** The law of scripts that end with {@code expect progress}. */
    private static final String PROGRESS = "Progress";

    /** Unless one in this number of commands is possible, a script says nothing about its bug. */
    private static final int LEAST_SHARE = 3;

    /** Commands that are no evidence, because they are possible whatever the protocol does. */
    private static final String FRAMING =
            "(protocol|group|open|spare|channels|slow-disks|slow-writes|log|term|expect|show)( .*)?|start|drop|heal|mend";

    private static final String WEAK =
            " The last command, which should have shown the bug, is among them. So this order of"
                    + " events is no longer possible, but another may still show it; search again.";

    private final String law;
    private final Stage stage;
    private int commands;
    private final List<Regression.Skip> skips = new ArrayList<>();
    private boolean lastSkipped;
    private boolean madeProgress;

    /** The first failure; its line is 0 while there is none. */
    private String failure = "";

    private int failedLine;
    private Optional<Regression.Broken> broken = Optional.empty();

    RegressionRun(String law, Stage stage) {
        this.law = law;
        this.stage = stage;
    }

    /** Performs a command of the script if it is possible, and returns the lines that it causes. */
    List<String> perform(Passage passage) {
        if (!stage.isOpen()) {
            return stage.perform(passage.command());
        }
        if (stage.isSpoilt()) {
            return List.of();
        }
        List<String> words = List.of(passage.command().split(" +"));
        CommandUse.checkLength(words);
        String obstacle = CommandUse.whyImpossible(stage.group(), words);
        boolean possible = obstacle.isEmpty();
        if (!passage.command().matches(FRAMING)) {
            commands++;
            lastSkipped = !possible;
            if (!possible) {
                skips.add(new Regression.Skip(passage.line(), passage.command(), obstacle));
            }
        }
        List<String> lines = List.of();
        if (passage.verb().equals("expect")) {
            expect(passage, String.join(" ", words.subList(1, words.size())));
        } else if (possible || CommandUse.hasNewClient(words)) {
            // A request to a node that is down is lost, but later clients keep their numbers.
            lines = stage.perform(passage.command());
        }
        if (failedLine == 0 && !stage.tape().violations().isEmpty()) {
            Tape.Violation first = stage.tape().violations().getFirst();
            String where = first.heading() + " at step " + (first.step() + 1);
            fail(passage, where + ": " + first.how());
            broken = Optional.of(new Regression.Broken(first.step() + 1, "Line " + failedLine + ": " + where));
        }
        return lines;
    }

    private void expect(Passage passage, String text) {
        Condition condition = stage.expectation(text);
        boolean ofProgress = text.equals("progress");
        if (condition.holds()) {
            madeProgress |= ofProgress;
        } else if (ofProgress) {
            stage.tape()
                    .broken(
                            stage.tape().lastTime(),
                            PROGRESS,
                            condition.actual().get());
        } else {
            fail(
                    passage,
                    "the script expects that " + condition.claim() + ", but "
                            + condition.actual().get());
        }
    }

    private void fail(Passage passage, String how) {
        if (failedLine == 0) {
            failedLine = passage.line();
            failure = how;
        }
    }

    /** The verdict, once all commands have been played. */
    Regression verdict() {
        int skipped = skips.size();
        String played = skipped > 0
                ? skipped + " of " + CountText.of(commands, "command") + " " + CountText.form(skipped, "was", "were")
                        + " not possible and skipped: " + skippedLines() + "."
                : CountText.of(commands, "command") + " played, none skipped.";
        if (failedLine > 0) {
            String reason = "Line " + failedLine + ": " + failure + (failure.endsWith(".") ? "" : ".");
            return verdict(Outcome.FAILED, skipped > 0 ? reason + " " + played : reason);
        }
        String held = madeProgress
                ? "A new write is acknowledged, and no invariant is broken. "
                : isException() ? "No exception is thrown, and no invariant is broken. " : "No invariant is broken. ";
        return missingEvidence(played)
                .map(reason -> verdict(Outcome.NOT_CHECKED, reason))
                .orElseGet(() -> verdict(Outcome.PASSED, held + played + (isEndSkipped() ? WEAK : "")));
    }

    /** What a script about progress tests is its expectation, which is never skipped. */
    private boolean isEndSkipped() {
        return lastSkipped && !madeProgress;
    }

    /** For example {@code lines 4, 7 to 9}. */
    private String skippedLines() {
        List<String> runs = new ArrayList<>();
        for (int first = 0, end = 1; first < skips.size(); end++) {
            if (end == skips.size()
                    || skips.get(end).line() > skips.get(end - 1).line() + 1) {
                runs.add(skips.get(first).line()
                        + (end - first == 1
                                ? ""
                                : (end - first == 2 ? ", " : " to ")
                                        + skips.get(end - 1).line()));
                first = end;
            }
        }
        return CountText.form(skips.size(), "line ", "lines ") + String.join(", ", runs);
    }

    private Optional<String> missingEvidence(String played) {
        List<String> laws = stage.laws();
        if (law.equalsIgnoreCase(PROGRESS) && !madeProgress) {
            return Optional.of("A script about Progress must end with '$ expect progress'.");
        }
        if (!law.equalsIgnoreCase(PROGRESS) && !isException() && laws.stream().noneMatch(law::equalsIgnoreCase)) {
            return Optional.of("The protocol has no invariant '" + law + "'" + Nearest.hint(law, laws));
        }
        if ((commands - skips.size()) * LEAST_SHARE < commands) {
            return Optional.of(played + " Too little is left to show that the bug is gone; search again.");
        }
        // A start alone can throw an exception, and a group can be stuck from the beginning.
        boolean startSuffices = madeProgress || (isException() && stage.position() > 0);
        return commands == 0 && !startSuffices
                ? Optional.of("The script has no command that could break an invariant.")
                : Optional.empty();
    }

    private boolean isException() {
        return law.matches("\\S*(Exception|Error)");
    }

    private Regression verdict(Outcome outcome, String reason) {
        return new Regression(law, outcome, reason, failedLine, commands, List.copyOf(skips), isEndSkipped(), broken);
    }
}
