package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.List;

/** Samples with their names, in one row if they fit and otherwise in columns. */
final class Legend {
    private static final double GAP = 11;
    private static final int MOST_COLUMNS = 6;

    private final List<Entry> entries = new ArrayList<>();
    private final int size;

    /** Draws a sample that begins at x and has its middle at y. */
    interface Sample {
        void draw(double x, double y);
    }

    private record Entry(String name, double sampleWidth, Sample sample) {}

    Legend(int size) {
        this.size = size;
    }

    void add(String name, double sampleWidth, Sample sample) {
        if (entries.stream().noneMatch(entry -> entry.name.equals(name))) {
            entries.add(new Entry(name, sampleWidth, sample));
        }
    }

    /**
     * Adds it to the bottom of a picture; nothing if it has no entries.
     *
     * @param heading may be empty
     * @param indent where it begins if it fits there
     */
    void draw(Picture picture, String heading, double indent) {
        if (entries.isEmpty()) {
            return;
        }
        double room = picture.width() - 2 * Picture.MARGIN;
        double lead = heading.isEmpty() ? 0 : Lettering.width(heading, size) + GAP / 2;
        double row = lead + entries.stream().map(this::width).reduce(-GAP, Double::sum);
        if (row <= room) {
            double x = Math.min(indent, Picture.MARGIN + room - row);
            double top = picture.extend(Lettering.LINE);
            name(picture, heading, x, top, room);
            x += lead;
            for (Entry entry : entries) {
                draw(picture, entry, x, top, room);
                x += width(entry);
            }
            return;
        }
        int columns = 1;
        for (int more = 2; more <= MOST_COLUMNS; more++) {
            columns = rows(more, room) < rows(columns, room) ? more : columns;
        }
        double column = (room + GAP) / columns;
        picture.extend(name(picture, heading, Picture.MARGIN, picture.extend(0), room));
        double tallest = 0;
        int used = 0;
        for (Entry entry : entries) {
            if (used + span(entry, columns, room) > columns) {
                picture.extend(tallest);
                tallest = 0;
                used = 0;
            }
            double x = columns == 1 ? Math.min(indent, Picture.MARGIN + slack(room)) : Picture.MARGIN + used * column;
            tallest = Math.max(tallest, draw(picture, entry, x, picture.extend(0), room));
            used += span(entry, columns, room);
        }
        picture.extend(tallest);
    }

    /** Returns the room that the widest entry leaves. */
    private double slack(double room) {
        return Math.max(0, room + GAP - entries.stream().map(this::width).reduce(0.0, Math::max));
    }

    /** Returns the number of columns that an entry takes. */
    private int span(Entry entry, int columns, double room) {
        return Math.min(columns, (int) Math.ceil(width(entry) * columns / (room + GAP)));
    }

    private int rows(int columns, double room) {
        int rows = 1;
        int used = 0;
        for (Entry entry : entries) {
            used += span(entry, columns, room);
            if (used > columns) {
                rows++;
                used = span(entry, columns, room);
            }
        }
        return rows;
    }

    private double width(Entry entry) {
        return entry.sampleWidth + Lettering.width(entry.name, size) + GAP;
    }

    /** Returns its height. */
    private double draw(Picture picture, Entry entry, double x, double top, double room) {
        entry.sample.draw(x, top + Lettering.LINE / 2);
        return name(picture, entry.name, x + entry.sampleWidth, top, room - entry.sampleWidth);
    }

    /** Returns its height. */
    private double name(Picture picture, String name, double x, double top, double room) {
        double height = 0;
        for (String line : name.isEmpty() ? List.<String>of() : Lettering.lines(name, size, room)) {
            picture.text(x, top + height + 12.5, line, size, 0);
            height += Lettering.LINE;
        }
        return height;
    }
}
