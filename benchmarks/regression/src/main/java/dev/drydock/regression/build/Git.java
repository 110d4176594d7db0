package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Runs git in a folder, without a shell, so that arguments are passed unchanged. */
final class Git {
    /** Variables set inside git hooks, which would make git use another repository. */
    private static final Set<String> LOCAL = Set.of(
            "GIT_DIR",
            "GIT_WORK_TREE",
            "GIT_INDEX_FILE",
            "GIT_PREFIX",
            "GIT_COMMON_DIR",
            "GIT_OBJECT_DIRECTORY",
            "GIT_ALTERNATE_OBJECT_DIRECTORIES",
            "GIT_NAMESPACE");

    private final Path folder;
    private final Map<String, String> variables;

    Git(Path folder) {
        this(folder, Map.of());
    }

    /** @param variables are added to git's environment */
    Git(Path folder, Map<String, String> variables) {
        this.folder = folder;
        this.variables = variables;
    }

    /**
     * Result of a git command.
     *
     * @param status exit status
     * @param text standard output
     * @param errors standard error
     */
    record Answer(int status, String text, String errors) {
        boolean ok() {
            return status == 0;
        }

        List<String> lines() {
            return text.lines().toList();
        }

        /** Returns the entries of a list that was asked for with {@code -z}. */
        Stream<String> entries() {
            return Stream.of(text.split("\0", -1)).filter(entry -> !entry.isEmpty());
        }

        String line() {
            return text.lines().findFirst().orElse("");
        }
    }

    /**
     * Runs git and waits for its end.
     *
     * @throws EnvironmentException if git is not installed
     */
    Answer ask(String... words) {
        List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(new File("/dev/null"));
        forgetRepository(builder);
        builder.environment().putAll(variables);
        builder.environment().put("GIT_TERMINAL_PROMPT", "0");
        builder.environment().put("GIT_OPTIONAL_LOCKS", "0");
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().put("LANGUAGE", "C");
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new EnvironmentException(
                    "git must be installed to find commits, but cannot be started: " + e.getMessage());
        }
        StringBuilder errors = new StringBuilder();
        Thread reader =
                Thread.ofVirtual().start(() -> errors.append(read(process.errorReader(StandardCharsets.UTF_8))));
        String text = read(process.inputReader(StandardCharsets.UTF_8));
        try {
            int status = process.waitFor();
            reader.join();
            return new Answer(status, text, errors.toString().strip());
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new EnvironmentException("git was interrupted");
        }
    }

    /** Runs git and throws an exception if it fails. */
    Answer need(String... words) {
        Answer answer = ask(words);
        if (!answer.ok()) {
            throw new EnvironmentException(
                    "git " + String.join(" ", words) + " failed in " + folder + ": " + answer.errors());
        }
        return answer;
    }

    boolean isSparse() {
        return ask("config", "--bool", "core.sparseCheckout").line().equals("true");
    }

    static boolean isInstalled() {
        try {
            new ProcessBuilder("git", "--version")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Removes git's variables, so that a process started by a git hook finds the repository by its folder. */
    static void forgetRepository(ProcessBuilder builder) {
        builder.environment().keySet().removeAll(LOCAL);
    }

    private static String read(java.io.Reader from) {
        try (from) {
            java.io.StringWriter text = new java.io.StringWriter();
            from.transferTo(text);
            return text.toString();
        } catch (IOException e) {
            // The process has ended; its exit status shows whether that matters.
            return "";
        }
    }
}
