package dev.drydock.report.figure;

/** What a figure shows, at no particular size. */
public interface Chart {
    /** Lays it out in a picture that is still empty. */
    void draw(Picture picture);

    /** Returns a sentence for the caption about what does not fit the axes; empty if all does. */
    String beyondAxes();
}
