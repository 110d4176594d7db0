package dev.drydock.check.schedule;

import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Runs all lines of a {@link Script}. In a regression script, a {@link RegressionJudge} skips commands and gives the verdict. */
final class ScriptRun {
    private final Words<?, ?> words;
    private final Script<?, ?> script;
    private final StringBuilder transcript = new StringBuilder();
    private final List<String> violations = new ArrayList<>();
    private final List<String> performed = new ArrayList<>();

    /** Null unless a line before the first command marks a regression script. */
    private RegressionJudge judge;

    /** Runs the lines; an exception of the protocol is passed on. */
    ScriptRun(Words<?, ?> words, List<String> lines) {
        this.words = words;
        script = new Script<>(words);
        boolean heading = true;
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("$ ")) {
                transcript.append(line).append('\n');
            }
            if (line.startsWith("$ ")) {
                heading = false;
                perform(number, line.substring(2).strip());
            } else if (heading && judge == null && line.startsWith(Failure.REGRESSION.strip())) {
                judge = new RegressionJudge(
                        line.substring(Failure.REGRESSION.strip().length()).strip());
            }
        }
        violations.addAll(0, script.group().violations());
        violations.forEach(violation -> transcript.append(violation).append('\n'));
    }

    boolean isRegression() {
        return judge != null;
    }

    private Group<?, ?> copy() {
        Script<?, ?> copy = new Script<>(words);
        performed.forEach(copy::perform);
        return copy.group();
    }

    private void perform(int number, String command) {
        // The words of a test know their protocol, and the invariants are looked at in the end.
        if (isRegression() && (command.startsWith("protocol ") || command.equals(Failure.EXPECTATION))) {
            return;
        } else if (isRegression() && command.equals(Failure.PROGRESS)) {

            // The ending must not change what later commands meet.
            Group<?, ?> ended = copy();
            FairEnding.inAnyEnding(ended, this::copy)
                    .ifPresentOrElse(breach -> violations.add(breach.text()), () -> judge.met(command));
            if (script.group().isSound()) {
                violations.addAll(ended.violations());
            }
            return;
        }
        try {
            if (!isRegression() || performed.isEmpty() || judge.admits(script.group(), number, command)) {
                script.perform(command).forEach(line -> transcript.append(line).append('\n'));
                performed.add(command);
            } else {
                transcript.append("  skipped, because it is not possible\n");
            }
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException("$ " + command + ": " + problem.getMessage(), problem);
        }
    }

    /** The script with everything that it has caused, and the violations. */
    String transcript() {
        return transcript.toString();
    }

    /** @throws AssertionError unless the regression script has passed */
    void verify(String name) {
        violations.stream().findFirst().ifPresent(judge::fail);
        List<String> known = new ArrayList<>(script.group().style().laws());
        script.group().invariants().forEach(each -> known.add(each.name()));
        Verdict verdict = judge.verdict(script.group(), known, (given, all) -> "; it has " + String.join(", ", all));
        if (verdict.status() == Verdict.Status.BROKEN) {
            throw new AssertionError(name + " breaks " + verdict.detail() + "\n" + transcript);
        } else if (verdict.status() == Verdict.Status.UNDECIDED) {
            throw new AssertionError(name + " was not checked: " + verdict.detail());
        }
    }
}
