package dev.drydock.report.figure;

/**
 * A chart with what lies beside it.
 *
 * @param name of its files, without an extension
 * @param title one line, for those who cannot see the picture
 * @param details the sentences of the caption that follow the title
 * @param millimetres its width
 */
public record PaperFigure(String name, String title, String details, Chart chart, double millimetres) {
    /** Lays the chart out. */
    public Picture picture() {
        Picture picture = new Picture(title, millimetres);
        chart.draw(picture);
        return picture;
    }

    /** Returns the caption, which is no part of the picture. */
    public String caption() {
        String hollow = chart instanceof LineChart lines ? lines.hollowMarkers() : "";
        return (title + ". " + details + hollow + " " + chart.beyondAxes()).strip();
    }
}
