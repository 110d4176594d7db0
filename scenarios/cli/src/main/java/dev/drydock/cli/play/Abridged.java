package dev.drydock.cli.play;

/** Shortens long descriptions of messages, but keeps who sends them to whom. */
final class Abridged {
    private static final String DOTS = " \u2026";

    private Abridged() {}

    /** Returns a text of at most this many characters, in which the middle may be replaced by dots. */
    static String text(String text, int width) {
        if (text.length() <= width) {
            return text;
        }
        int from = text.lastIndexOf(" from ");
        String end = from > 0 && text.length() - from < width * 2 / 3 ? text.substring(from) : "";
        int room = width - end.length() - DOTS.length();
        int blank = text.lastIndexOf(' ', room);
        return text.substring(0, blank > room / 2 ? blank : room) + DOTS + end;
    }
}
