package dev.drydock.cli.terminal;

import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.io.Writer;

/** Passes text on to a terminal, and counts the rows that it has filled. */
final class CountedRows extends PrintWriter {
    private final Counter counter;

    CountedRows(PrintWriter target, TextStyle style) {
        this(new Counter(target, style));
    }

    private CountedRows(Counter counter) {
        super(counter, true);
        this.counter = counter;
    }

    /** Returns the rows that were printed with a writer; 0 if it does not count them. */
    static int of(PrintWriter writer) {
        return writer instanceof CountedRows counted ? counted.counter.rows() : 0;
    }

    @Override
    public boolean checkError() {
        return counter.target.checkError();
    }

    private static final class Counter extends Writer {
        private final PrintWriter target;
        private final TextStyle style;
        private final StringBuilder line = new StringBuilder();
        private int rows;

        Counter(PrintWriter target, TextStyle style) {
            this.target = target;
            this.style = style;
        }

        synchronized int rows() {
            return rows;
        }

        @Override
        public synchronized void write(char[] text, int offset, int length) {
            target.write(text, offset, length);
            for (int at = offset; at < offset + length; at++) {
                line.append(text[at]);
                if (text[at] == '\n') {
                    rows += style.rows(line.toString());
                    line.setLength(0);
                }
            }
        }

        @Override
        public void flush() {
            target.flush();
        }

        @Override
        public void close() {
            target.close();
        }
    }
}
