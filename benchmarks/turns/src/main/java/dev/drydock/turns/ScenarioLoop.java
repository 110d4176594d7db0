package dev.drydock.turns;

import java.io.File;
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

    /**
     * The options, for versions that have them, that make a run simulate its trial and nothing else. It would read the trial of the
     * turn before, and search for a fix or a counterexample if it fails.
     */
    private static final String[] ONLY_THE_TRIAL = {"--restart", "--no-cure", "--story-time=0s"};

    private final Object commandLine;
    private final Method execute;
    private final String[] command;

    /** A run whose guest or balancer throws has the status of a failed expectation, but writes no record. */
    private final File record;

    private final ScenarioClock clock = new ScenarioClock();

    private ScenarioLoop(String... command) throws ReflectiveOperationException {
        this.commandLine = Class.forName("dev.drydock.cli.Drydock")
                .getMethod("commandLine")
                .invoke(null);
        this.execute = commandLine.getClass().getMethod("execute", String[].class);
        List<String> words = new ArrayList<>(Arrays.asList(command));
        for (String option : ONLY_THE_TRIAL) {
            if (hasOption(commandLine, command[0], option.replaceFirst("=.*", ""))) {
                words.add(option);
            }
        }
        this.record = new File(words.get(words.lastIndexOf("--out") + 1), "run.json");
        this.command = words.toArray(new String[0]);
    }

    private static boolean hasOption(Object commandLine, String name, String option)
            throws ReflectiveOperationException {
        Class<?> type = commandLine.getClass();
        Object command = ((Map<?, ?>) type.getMethod("getSubcommands").invoke(commandLine)).get(name);
        Object spec = type.getMethod("getCommandSpec").invoke(command);
        return spec.getClass().getMethod("findOption", String.class).invoke(spec, option) != null;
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
        // Tells an earlier run's record from a new one. There is none before the first run.
        boolean aged = record.setLastModified(0);
        int status;
        try {
            status = (Integer) execute.invoke(commandLine, (Object) command);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the run failed", e.getCause());
        }
        boolean recorded = aged ? record.lastModified() > 0 : record.exists();
        if (status > EXPECTATION_FAILED || (status == EXPECTATION_FAILED && !recorded)) {
            // The run has already reported the reason.
            System.exit(status);
        }
    }
}
