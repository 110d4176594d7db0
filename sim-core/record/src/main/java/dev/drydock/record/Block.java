package dev.drydock.record;

import java.util.List;
import java.util.Objects;

/**
 * One piece of a result, as data: it says what is shown, and a renderer decides how, in a terminal, on a page or in JSON.
 * All texts are plain text; markup in them is shown, not interpreted.
 */
public sealed interface Block {

    /** The heading of the blocks that follow. */
    record Heading(String text) implements Block {
        public Heading {
            Objects.requireNonNull(text);
        }
    }

    /** A paragraph. */
    record Sentence(String text) implements Block {
        public Sentence {
            Objects.requireNonNull(text);
        }
    }

    /** A remark on the block before it. */
    record Note(String text) implements Block {
        public Note {
            Objects.requireNonNull(text);
        }
    }

    /** A line that people copy, such as a command; it is never wrapped. */
    record Code(String text) implements Block {
        public Code {
            Objects.requireNonNull(text);
        }
    }

    /** One item of a list, such as a problem that was found, with what belongs to it. */
    record Item(String heading, Level level, List<Block> blocks) implements Block {
        /** How serious an item is. */
        public enum Level {
            PLAIN,
            WARNING,
            ERROR
        }

        public Item {
            Objects.requireNonNull(heading);
            Objects.requireNonNull(level);
            blocks = List.copyOf(blocks);
        }
    }

    /** Blocks that a terminal leaves out, to stay short. */
    record More(List<Block> blocks) implements Block {
        public More {
            blocks = List.copyOf(blocks);
        }
    }

    /** A table whose first column names the rows. One that is too wide for a terminal is continued below. */
    record Table(List<Column> columns, List<List<Cell>> rows) implements Block {
        /** @throws IllegalArgumentException if there is no column, or a row has another number of cells */
        public Table {
            columns = List.copyOf(columns);
            rows = rows.stream().map(List::copyOf).toList();
            if (columns.isEmpty()) {
                throw new IllegalArgumentException("a table must have at least one column");
            }
            for (List<Cell> row : rows) {
                if (row.size() != columns.size()) {
                    throw new IllegalArgumentException("each row of a table must have " + columns.size()
                            + " cells, one for each column, not " + row.size());
                }
            }
        }
    }

    /** Curves over a common axis. A page draws them; a terminal sketches each in a line. */
    record Figure(Axis x, Axis y, List<Curve> curves) implements Block {
        /** What an axis shows, such as {@code Time} in nanoseconds. */
        public record Axis(String title, Measure.Unit unit) {
            public Axis {
                Objects.requireNonNull(title);
                Objects.requireNonNull(unit);
            }
        }

        /** A point, in the units of the axes. */
        public record Point(double x, double y) {
            /** @throws IllegalArgumentException if a value is not finite */
            public Point {
                if (!Double.isFinite(x) || !Double.isFinite(y)) {
                    throw new IllegalArgumentException(
                            "a point of a figure must be finite, not " + x + ", " + y + ": leave it out");
                }
            }
        }

        /** A line through points, in their order. */
        public record Curve(String name, List<Point> points) {
            public Curve {
                Objects.requireNonNull(name);
                points = List.copyOf(points);
            }
        }

        /** Leaves out curves without points. */
        public Figure {
            Objects.requireNonNull(x);
            Objects.requireNonNull(y);
            curves = curves.stream().filter(curve -> !curve.points().isEmpty()).toList();
        }
    }
}
