package dev.drydock.manifest.place;

import java.util.List;

/**
 * One placement, and what each failure takes down.
 *
 * @param blasts empty unless they were asked for
 * @param isComparable false if its policy counts every container as 0
 */
record Placed(PlaceResult result, List<Blast> blasts, boolean isComparable) {}
