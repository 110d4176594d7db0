package dev.drydock.check.schedule;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs a script that {@link Failure#script} has printed. Once the protocol is mended, some of its messages and timers may
 * not exist, so commands that are not possible are skipped.
 */
final class RegressionScript {
    /** Unless one in this number of commands is possible, a script says nothing about its bug. */
    private static final int LEAST_SHARE = 3;

    private final Script<?, ?> script;
    private final StringBuilder transcript = new StringBuilder();
    private final List<String> violations = new ArrayList<>();
    private final List<String> performed = new ArrayList<>();
    private boolean askedForProgress;
    private int commands;
    private int skipped;

    /** Runs the lines; an exception of the protocol is passed on. */
    RegressionScript(Script<?, ?> script, List<String> lines) {
        this.script = script;
        for (String line : lines) {
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("$ ")) {
                transcript.append(line).append('\n');
            }
            if (line.startsWith("$ ")) {
                perform(line.substring(2).strip());
            }
        }
        violations.addAll(0, script.group().violations());
        violations.forEach(violation -> transcript.append(violation).append('\n'));
    }

    /** Whether a line before the first command marks a script as a regression test. */
    static boolean marks(List<String> lines) {
        return lines.stream()
                .takeWhile(line -> !line.startsWith("$"))
                .anyMatch(line -> line.startsWith(Failure.REGRESSION));
    }

    private void perform(String command) {
        // The words of a test know their protocol, and the laws are looked at in the end.
        if (command.startsWith("protocol ") || command.equals(Failure.EXPECTATION)) {
            return;
        } else if (command.equals(Failure.PROGRESS)) {
            askedForProgress = true;
            script.group().transcribe(line -> {});
            FairEnding.obstacle(script.group(), true)
                    .or(() -> FairEnding.waitingClient(script.copy(performed)))
                    .ifPresent(breach -> violations.add(breach.text()));
            return;
        }
        try {
            boolean possible = script.isPossible(command);
            commands += command.matches("(group|spare|channels|slow-disks|slow-writes)( .*)?|start") ? 0 : 1;
            skipped += possible ? 0 : 1;
            List<String> lines = possible ? script.perform(command) : List.of("  skipped, because it is not possible");
            if (possible) {
                performed.add(command);
            }
            lines.forEach(line -> transcript.append(line).append('\n'));
        } catch (IllegalArgumentException problem) {
            throw new IllegalArgumentException("$ " + command + ": " + problem.getMessage(), problem);
        }
    }

    /** The script with everything that it has caused, and the violations. */
    String transcript() {
        return transcript.toString();
    }

    /** @throws AssertionError if a law broke, or too few commands were possible to tell */
    void verify(String name) {
        if (!violations.isEmpty()) {
            throw new AssertionError(name + " breaks " + violations.getFirst() + "\n" + transcript);
        }
        if ((commands == 0 && !askedForProgress) || (commands - skipped) * LEAST_SHARE < commands) {
            throw new AssertionError(name + " was not checked: only " + (commands - skipped) + " of its " + commands
                    + " commands are possible, too few to show that the bug is gone; search again");
        }
    }
}
