package dev.drydock.turns;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Runs a scenario repeatedly in one process, in turns. The class path can contain any version of Drydock, which is
 * called through its command line.
 */
public final class ScenarioLoop {
    /** Exit status of a run with a failed expectation. Higher ones mean that there was no run. */
    private static final int EXPECTATION_FAILED = 1;

    private static final String RESTART = "--restart";

    private final Object commandLine;
    private final Method execute;
    private final String[] command;
    private final ScenarioClock clock = new ScenarioClock();

    private ScenarioLoop(String... command) throws ReflectiveOperationException {
        this.commandLine = Class.forName("dev.drydock.cli.Drydock")
                .getMethod("commandLine")
                .invoke(null);
        this.execute = commandLine.getClass().getMethod("execute", String[].class);
        List<String> words = new ArrayList<>(Arrays.asList(command));
        if (storesTrials(commandLine, command[0])) {
            words.add(RESTART);
        }
        this.command = words.toArray(new String[0]);
    }

    /** Returns true for a version whose command would read the trial of the turn before instead of simulating it. */
    private static boolean storesTrials(Object commandLine, String name) throws ReflectiveOperationException {
        Class<?> type = commandLine.getClass();
        Object command = ((Map<?, ?>) type.getMethod("getSubcommands").invoke(commandLine)).get(name);
        Object spec = type.getMethod("getCommandSpec").invoke(command);
        return spec.getClass().getMethod("findOption", String.class).invoke(spec, RESTART) != null;
    }

    /**
     * Measures the command line turn by turn until the plan is complete.
     *
     * @param words those of a {@link ScenarioPlan}, followed by the command line to repeat
     */
    public static void main(String[] words) throws Exception {
        ScenarioPlan plan = ScenarioPlan.of(words);
        ScenarioLoop loop = new ScenarioLoop(Arrays.copyOfRange(words, ScenarioPlan.WORDS, words.length));
        try (Turns turns = Turns.join()) {
            while (!plan.isDone()) {
                turns.await(plan.limit(), plan.turn(), plan.turnsLeft());
                Measured measured = loop.measure(plan.isWarmup(), plan.turn().toNanos());
                plan.add(measured.warmup, measured.cpuNanos * measured.operations);
                turns.report(measured);
            }
        }
        // Ends threads of the scenario's plug-ins.
        System.exit(0);
    }

    private Measured measure(boolean warmup, long leastNanos) throws ReflectiveOperationException {
        clock.start();
        long begin = System.nanoTime();
        int operations = 0;
        long wall;
        do {
            run();
            operations++;
            wall = System.nanoTime() - begin;
        } while (wall < leastNanos);
        clock.stop();
        return new Measured(
                warmup,
                operations,
                (double) clock.cpuNanos() / operations,
                (double) wall / operations,
                Double.NaN,
                (double) clock.bytes() / operations,
                Collections.emptyMap());
    }

    private void run() throws ReflectiveOperationException {
        int status;
        try {
            status = (Integer) execute.invoke(commandLine, (Object) command);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the run failed", e.getCause());
        }
        if (status > EXPECTATION_FAILED) {
            // The run has already reported the reason.
            System.exit(status);
        }
    }
}
