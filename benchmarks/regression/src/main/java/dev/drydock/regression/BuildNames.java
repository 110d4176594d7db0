package dev.drydock.regression;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names of builds in tables and results files. A commit has its short name. All others include the start of their
 * SHA-256, by which they can be found again: {@code new.jar@1f3c9a2e}, {@code 728fead@1f3c9a2e+changes}.
 */
public record BuildNames(String start, String checksum, boolean changed) {
    private static final int DIGITS = 8;
    private static final String CHANGES = "+changes";
    private static final Pattern NAME = Pattern.compile("(.*?)(?:@([0-9a-f]{8}))?(\\+changes)?", Pattern.DOTALL);

    /** Name of a jar or folder. */
    public static String ofFile(String shown, String checksum) {
        return checksum.isEmpty() ? shown : shown + "@" + checksum.substring(0, DIGITS);
    }

    /** Name of a checkout with uncommitted changes. */
    public static String changed(String commit, String checksum) {
        return ofFile(commit, checksum) + CHANGES;
    }

    /** Returns true if the name starts with a commit. A file may have been built from any. */
    public boolean namesCommit() {
        return checksum.isEmpty() || changed;
    }

    /** Returns true if two names are equal, or have the same checksum. */
    public static boolean haveSameCode(String one, String other) {
        if (one.equals(other) || one.indexOf('@') < 0) {
            return one.equals(other);
        }
        String checksum = of(one).checksum();
        return !checksum.isEmpty() && checksum.equals(of(other).checksum());
    }

    /** Parses a name. */
    public static BuildNames of(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            throw new IllegalStateException("every text has a start");
        }
        return new BuildNames(
                matcher.group(1), Optional.ofNullable(matcher.group(2)).orElse(""), matcher.group(3) != null);
    }
}
