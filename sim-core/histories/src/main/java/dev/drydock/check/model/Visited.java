package dev.drydock.check.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The points that a search has been at. */
final class Visited<S> {
    private final BitSet positions = new BitSet();

    /** For each point, the sets of optional calls with which it was reached. */
    private final Map<Point, List<BitSet>> points = new LinkedHashMap<>();

    /** A step without its past. */
    private static final class Point {
        private final Step<?> step;

        Point(Step<?> step) {
            this.step = step;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Point point
                    && step.position == point.step.position
                    && Arrays.equals(step.open, point.step.open)
                    && step.state.equals(point.step.state);
        }

        @Override
        public int hashCode() {
            return (step.position * 1_000_003 + Arrays.hashCode(step.open)) * 1_000_003 + step.state.hashCode();
        }
    }

    void add(Step<S> step) {
        positions.set(step.position);
        List<BitSet> known = points.computeIfAbsent(new Point(step), any -> new ArrayList<>(1));
        if (!covers(known, step)) {
            known.add(step.used);
        }
    }

    /** A point is also known if it was reached with only some of these optional calls, which leaves more to choose from. */
    boolean has(Step<S> step) {
        return positions.get(step.position) && covers(points.getOrDefault(new Point(step), List.of()), step);
    }

    private static boolean covers(List<BitSet> known, Step<?> step) {
        for (BitSet used : known) {
            int call = used.previousSetBit(used.length());
            while (call >= 0 && step.used.get(call)) {
                call = used.previousSetBit(call - 1);
            }
            if (call < 0) {
                return true;
            }
        }
        return false;
    }
}
