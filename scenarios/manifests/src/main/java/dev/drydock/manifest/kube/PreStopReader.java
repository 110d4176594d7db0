package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines the duration of a container's preStop hook from its sleep action, or from sleep commands. */
final class PreStopReader {
    private static final long SECOND = 1_000_000_000L;
    /** A sleep with its times in a shell command, such as {@code sleep 10} and {@code /bin/sleep 1m 30s}. */
    private static final Pattern SLEEP =
            Pattern.compile("(?<![\\w./-])(?:/[\\w./-]*/)?sleep((?:\\s+\\d{1,9}(?:\\.\\d{1,9})?[smhd]?(?![\\w.]))+)");

    private static final Pattern TIME = Pattern.compile("([\\d.]+)([smhd]?)");

    private static final Omission UNKNOWN = new Omission("the preStop hook", "make pods end later", Concern.TIMING);

    private PreStopReader() {}

    /** Returns the duration of the hook, in nanoseconds; 0 without a hook. */
    static long read(Part lifecycle) {
        Part hook = lifecycle.at("preStop");
        Part sleep = hook.at("sleep");
        Part exec = hook.at("exec");
        if (sleep.isPresent()) {
            return sleep.at("seconds").seconds(0);
        }
        if (exec.isPresent()) {
            return command(exec.at("command"));
        }
        if (hook.at("httpGet").used().isPresent()) {
            hook.at("httpGet")
                    .ignored("the duration of this request is unknown: the hook is assumed to end at once", UNKNOWN);
        }
        return 0;
    }

    private static long command(Part command) {
        List<String> words = command.texts();
        if (!words.isEmpty() && words.getFirst().contains(" ")) {
            command.warn(
                    "no such program: '" + words.getFirst()
                            + "', so the hook fails at once: put each word into a separate element",
                    Concern.TIMING);
            return 0;
        }
        Matcher sleeps = SLEEP.matcher(script(words));
        double seconds = 0;
        boolean found = false;
        while (sleeps.find()) {
            found = true;
            Matcher times = TIME.matcher(sleeps.group(1));
            while (times.find()) {
                seconds += Double.parseDouble(times.group(1)) * unit(times.group(2));
            }
        }
        if (!found) {
            command.ignored("the command contains no sleep: the hook is assumed to end at once", UNKNOWN);
        }
        return Math.round(Math.min(seconds, 1e9) * SECOND);
    }

    /** The script that a shell runs, or the words of another command. */
    private static String script(List<String> words) {
        for (int i = 1; i + 1 < words.size(); i++) {
            if (words.get(i).matches("-\\w*c")) {
                return words.get(i + 1);
            }
        }
        return String.join(" ", words);
    }

    private static int unit(String suffix) {
        return switch (suffix) {
            case "m" -> 60;
            case "h" -> 3600;
            case "d" -> 86_400;
            default -> 1;
        };
    }
}
