package dev.drydock.scenario.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time such as {@code 250m}, which may be a slip for {@code 250ms}, and where it starts in its text. */
public record Minutes(String number, int start) {
    private static final Pattern TIME = Pattern.compile("\\b(\\d++(?:\\.\\d++)?)m\\b");
    private static final Pattern BRIEF_KEY =
            Pattern.compile("\\b(latency|jitter|work|sync|heartbeat|electionTimeout)\\b");

    /** Returns all in a text. */
    public static List<Minutes> in(String text) {
        List<Minutes> all = new ArrayList<>();
        for (Matcher time = TIME.matcher(text); time.find(); ) {
            all.add(new Minutes(time.group(1), time.start()));
        }
        return all;
    }

    /** Returns its text with the other unit. */
    public String asMilliseconds(String text) {
        return text.substring(0, start) + number + "ms" + text.substring(start + number.length() + 1);
    }

    /** True if it outlasts the run, and is not a limit that real systems often have, such as a TTL of 5m. */
    public boolean isAbsurd(String key, long runNanos) {
        return Double.parseDouble(number) * 60e9 > runNanos
                && (!isUsual() || BRIEF_KEY.matcher(key).find());
    }

    boolean isUsual() {
        return Double.parseDouble(number) <= 60;
    }

    public String meaning() {
        return number + "m is " + number + (number.equals("1") ? " minute" : " minutes");
    }

    public String advice() {
        return "write " + number + "ms if you mean milliseconds";
    }
}
