package dev.drydock.player.own;

import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.RegressionJudge;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Regression.Outcome;
import dev.drydock.player.tape.Tape;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Optional;

/** Plays a regression script on a stage, and tells its {@link RegressionJudge} what happens. */
final class RegressionRun {
    private final RegressionJudge judge;
    private final Stage stage;

    /** The line of the first failure; 0 while there is none. */
    private int failedLine;

    private Optional<Regression.Broken> broken = Optional.empty();

    RegressionRun(String invariant, Stage stage) {
        this.judge = new RegressionJudge(invariant);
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
        List<String> lines = List.of();
        if (passage.verb().equals("expect")) {
            expect(passage, String.join(" ", words.subList(1, words.size())));
        } else if (judge.admits(stage.group(), passage.line(), passage.command())) {
            lines = stage.perform(passage.command());
        }
        if (failedLine == 0 && !stage.tape().violations().isEmpty()) {
            Tape.Violation first = stage.tape().violations().getFirst();
            String what = first.thrown() ? first.heading() : "the protocol breaks " + first.law();
            fail(passage, what + ": " + first.how());
            broken = Optional.of(new Regression.Broken(first.step() + 1, "Line " + failedLine + ": " + what));
        }
        return lines;
    }

    private void expect(Passage passage, String text) {
        Condition condition = stage.expectation(text);
        if (condition.holds()) {
            judge.met("expect " + text);
            return;
        }
        String actual = condition.actual().get();
        if (text.equals("progress")) {
            stage.tape().broken(stage.tape().lastTime(), FairEnding.LAW, actual);
        } else {
            fail(passage, "the script expects that " + condition.claim() + ", but " + actual);
        }
    }

    private void fail(Passage passage, String how) {
        if (failedLine == 0) {
            failedLine = passage.line();
            judge.fail("Line " + failedLine + ": " + how);
        }
    }

    /** The verdict, once all commands have been played. */
    Regression verdict() {
        Verdict verdict = judge.verdict(stage.group(), stage.invariants(), Nearest::hint);
        Outcome outcome = switch (verdict.status()) {
            case HELD -> Outcome.PASSED;
            case BROKEN -> Outcome.FAILED;
            case UNDECIDED -> Outcome.NOT_CHECKED;
        };
        return new Regression(
                verdict.name(),
                outcome,
                verdict.detail(),
                failedLine,
                judge.commands(),
                judge.skips(),
                judge.isEndSkipped(),
                broken);
    }
}
