package dev.drydock.scenario.run;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The Git commit that Drydock was built from. */
public final class Commit {
    /** File with the commit in an installation, beside the jars. */
    public static final String FILE = "lib/commit";

    private Commit() {}

    /**
     * Returns the commit of an installation or a checkout, such as {@code 82c562c7ab} or {@code 82c562c7ab with changes};
     * an empty text if it is unknown.
     */
    public static String of(Path home) {
        try {
            if (Files.exists(home.resolve(FILE))) {
                return Files.readString(home.resolve(FILE)).strip();
            }
            return Files.exists(home.resolve(".git")) ? described(home) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Asks Git, which may be missing or refuse to read another user's folder. */
    private static String described(Path checkout) throws IOException {
        // As many digits in every clone.
        ProcessBuilder git = new ProcessBuilder(
                "git", "describe", "--always", "--exclude=*", "--abbrev=10", "--dirty= with changes");
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment().put("GIT_OPTIONAL_LOCKS", "0");
        Process process =
                git.directory(checkout.toFile()).redirectError(Redirect.DISCARD).start();
        try (InputStream out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
