package dev.drydock.program.supervisor;

import dev.drydock.program.child.Turn;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a program writes to one stream, cut into lines. */
final class Lines {
    static final int MOST_MEGABYTES = 16;
    static final int MOST_LINES = 100_000;

    private final String stream;
    private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
    private List<String> lines = new ArrayList<>();
    private long bytesOfTurn;

    Lines(String stream) {
        this.stream = stream;
    }

    void add(byte[] bytes) {
        int from = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                append(bytes, from, i);
                endLine();
                from = i + 1;
                if (lines.size() > MOST_LINES) {
                    throw flood(String.format(Locale.ROOT, "%,d lines to %s without waiting", MOST_LINES, stream));
                }
            }
        }
        append(bytes, from, bytes.length);
    }

    private void append(byte[] bytes, int from, int to) {
        bytesOfTurn += to - from;
        if (unfinished.size() + to - from > MOST_MEGABYTES << 20) {
            unfinished.reset();
            throw flood(MOST_MEGABYTES + " MiB to " + stream + " without a line break");
        }
        if (bytesOfTurn > MOST_MEGABYTES << 20) {
            unfinished.reset();
            throw flood(MOST_MEGABYTES + " MiB to " + stream + " without waiting");
        }
        unfinished.write(bytes, from, to - from);
    }

    private static Ending flood(String what) {
        return new Ending(Turn.Kind.FLOODED, "wrote more than " + what);
    }

    private void endLine() {
        String line = unfinished.toString(StandardCharsets.UTF_8);
        lines.add(line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
        unfinished.reset();
    }

    boolean isSilent() {
        return bytesOfTurn == 0;
    }

    /** Returns the lines of this turn; in the last turn, also one that has no line break. */
    List<String> take(boolean last) {
        if (last && unfinished.size() > 0) {
            endLine();
        }
        List<String> taken = lines;
        lines = new ArrayList<>();
        bytesOfTurn = 0;
        return taken;
    }
}
