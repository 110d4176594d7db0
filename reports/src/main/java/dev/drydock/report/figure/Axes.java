package dev.drydock.report.figure;

import java.util.List;

/** Draws axes with their ticks and titles. */
final class Axes {
    /** Share of a picture's width that the names of rows may take. */
    private static final double NAMES = 0.45;

    private Axes() {}

    /** Returns the width of a vertical axis with its labels and title, and the picture's margin. */
    static double width(Picture picture, Scale y, double height) {
        double labels = labels(picture, y, height).stream()
                .flatMap(List::stream)
                .map(label -> Lettering.width(label, Picture.NORMAL))
                .reduce(0.0, Math::max);
        return Picture.MARGIN + titleWidth(y.title(), height) + labels + 7;
    }

    /** Returns the width of an upright title beside an axis of this height. */
    static double titleWidth(String title, double height) {
        return title.isEmpty() ? 0 : Lettering.LINE * lines(title, height).size() + 4;
    }

    private static List<String> lines(String title, double length) {
        return Lettering.lines(title, Picture.LARGE, length + 10);
    }

    /** Returns the name of a row in as many lines as it needs. */
    static List<String> name(Picture picture, String name) {
        return Lettering.lines(name, Picture.NORMAL, NAMES * picture.width());
    }

    /** Returns the lines of each label of a vertical axis. A name is shortened only if its row is too low for them. */
    private static List<List<String>> labels(Picture picture, Scale y, double height) {
        List<Double> ticks = Ticks.of(y, height, false);
        return y.rows().isEmpty()
                ? Ticks.labels(y, ticks).stream().map(List::of).toList()
                : ticks.stream()
                        .map(row -> y.rows().get(row.intValue()))
                        .map(name -> name(picture, name).size() * Picture.NORMAL <= height / ticks.size()
                                ? name(picture, name)
                                : List.of(Lettering.fitted(name, Picture.NORMAL, NAMES * picture.width())))
                        .toList();
    }

    /** Draws both axes of an area and its grid; the horizontal one gets labels only if it is the lowest of a chart. */
    static void draw(Picture picture, Area area, boolean lowest, boolean uprightGrid) {
        double left = area.left();
        double bottom = area.bottom();
        StringBuilder grid = new StringBuilder();
        StringBuilder frame = new StringBuilder(
                "M" + Paths.point(left, area.top()) + "V" + Paths.number(bottom) + "H" + Paths.number(area.right()));
        List<Double> ticks = Ticks.of(area.y(), bottom - area.top(), false);
        List<List<String>> names = labels(picture, area.y(), bottom - area.top());
        for (int i = 0; i < ticks.size(); i++) {
            double at = area.down(area.y().ofTick(ticks.get(i)));
            grid.append(uprightGrid ? "" : Paths.segment(left, at, area.right(), at));
            frame.append(Paths.segment(left - 4, at, left, at));
            List<String> lines = names.get(i);
            for (int line = 0; line < lines.size(); line++) {
                double y = at + 4.5 + Picture.NORMAL * (line - (lines.size() - 1) / 2.0);
                picture.text(left - 7, y, lines.get(line), Picture.NORMAL, 1);
            }
        }
        ticks = Ticks.of(area.x(), area.across(1) - area.across(0), true);
        List<String> labels = Ticks.labels(area.x(), ticks);
        for (int i = 0; i < ticks.size(); i++) {
            double at = area.across(area.x().ofTick(ticks.get(i)));
            frame.append(Paths.segment(at, bottom, at, bottom + 4));
            grid.append(uprightGrid ? Paths.segment(at, area.top(), at, bottom) : "");
            if (lowest) {
                picture.text(at, bottom + 17, labels.get(i), Picture.NORMAL, 0.5);
            }
        }
        StringBuilder minor = new StringBuilder();
        Ticks.minor(area.y())
                .forEach(tick ->
                        minor.append("M" + Paths.point(left, area.down(area.y().ofTick(tick))) + "h-2.5"));
        Ticks.minor(area.x())
                .forEach(tick ->
                        minor.append("M" + Paths.point(area.across(area.x().ofTick(tick)), bottom) + "v2.5"));
        if (area.x().kind() == Scale.Kind.LOG_AFTER_ZERO) {
            frame.append("M" + Paths.point(area.across(Scale.APART / 2) - 4, bottom + 5) + "l4-10m4 0l-4 10");
        }
        picture.stroke(grid, Picture.GRID, 1);
        picture.stroke(minor, Picture.INK, 0.6);
        picture.stroke(frame, Picture.INK, 1);
        upright(picture, area.y().title(), Picture.MARGIN, area.top(), bottom);
    }

    /** Writes the title of a vertical axis, beginning at x. */
    static void upright(Picture picture, String title, double x, double top, double bottom) {
        double at = x + 11;
        for (String line : title.isEmpty() ? List.<String>of() : lines(title, bottom - top)) {
            picture.text(new Picture.Text(at, (top + bottom) / 2, line, Picture.LARGE, 0.5, Picture.INK, false, true));
            at += Lettering.LINE;
        }
    }

    /** Adds room for the labels of a horizontal axis to the bottom of a picture, and its title below them. */
    static void below(Picture picture, String title, double left, double right) {
        picture.extend(22);
        for (String line : Lettering.lines(title, Picture.LARGE, picture.width() - 2 * Picture.MARGIN)) {
            double last = picture.width() - Picture.MARGIN - Lettering.width(line, Picture.LARGE) / 2;
            picture.text(
                    Math.min(last, (left + right) / 2), picture.extend(Lettering.LINE) + 13, line, Picture.LARGE, 0.5);
        }
        picture.extend(2);
    }
}
