package dev.drydock.program.node;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.scenario.program.LogLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The last lines on one of a program's streams, for the message about its failure. */
final class LastLines {
    private static final int LONGEST = 300;

    private final String title;
    private final int first;
    private final int last;
    private final List<String> head = new ArrayList<>();
    private final Deque<String> tail = new ArrayDeque<>();
    private long skipped;

    /**
     * @param first number of lines that are kept from the beginning of a long turn: Go and Java name an error before its
     *     stack, and Python after it
     */
    LastLines(String title, int first, int last) {
        this.title = title;
        this.first = first;
        this.last = last;
    }

    void add(String line) {
        addAll(List.of(line));
    }

    void addAll(List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        head.clear();
        skipped = Math.max(0, lines.size() - first - last);
        if (lines.size() > last) {
            head.addAll(lines.subList(0, Math.min(first, lines.size() - last)));
        }
        for (int i = Math.max(0, lines.size() - last); i < lines.size(); i++) {
            tail.addLast(lines.get(i));
        }
        while (tail.size() > last) {
            tail.removeFirst();
        }
    }

    /** Returns a paragraph that begins with a line break; nothing if there were no lines. */
    String text() {
        StringBuilder text = new StringBuilder(tail.isEmpty() ? "" : "\n" + title + ":");
        head.forEach(line -> text.append(shown(line)));
        if (skipped > 0 && !head.isEmpty()) {
            text.append(shown("(" + skipped + " more)"));
        }
        tail.forEach(line -> text.append(shown(line)));
        return text.toString();
    }

    private static String shown(String line) {
        return "\n    " + LogLine.shown(ShortText.of(line, LONGEST));
    }
}
