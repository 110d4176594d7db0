package dev.drydock.check.schedule;

import dev.drydock.protocol.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Keeps scripts with their results in files that reviewers read. */
public final class ScriptFile {
    private ScriptFile() {}

    /**
     * Runs a script in a file and compares the result with the file. With {@code -Drewrite} it writes the result to the
     * file instead, so that a reviewer sees how behaviour changed. A {@linkplain Failure#script saved failure} has no
     * results to compare: it must pass by the rules of {@code drydock play --check}.
     *
     * @throws AssertionError if they differ; the message shows the first line that does
     */
    public static <S, M extends Message> void verify(Words<S, M> words, Path file) throws IOException {
        ScriptRun run = new ScriptRun(words, Files.readAllLines(file));
        if (run.isRegression()) {
            run.verify(file.toString());
            return;
        }
        String result = run.transcript();
        if (System.getProperty("rewrite") != null) {
            Files.writeString(file, result);
        }
        String expected = Files.readString(file);
        if (!result.equals(expected)) {
            int same =
                    Arrays.mismatch(result.lines().toArray(), expected.lines().toArray());
            throw new AssertionError(file + " differs from line " + (same + 1) + " on:\n"
                    + result.lines().skip(same).findFirst().orElse("the result ends here"));
        }
    }
}
