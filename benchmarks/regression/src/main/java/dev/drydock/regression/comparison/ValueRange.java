package dev.drydock.regression.comparison;

/** The lowest and the highest value of a count in one build. */
record ValueRange(double low, double high) {
    ValueRange and(ValueRange other) {
        return new ValueRange(Math.min(low, other.low), Math.max(high, other.high));
    }

    boolean isExact() {
        return low == high;
    }
}
