package dev.drydock.lab.jdk;

/** Stand-ins for methods on numbers. */
final class Numbers {
    /** Memory that a tab of a browser can use in any case, in bytes. */
    private static final long MEMORY = 1L << 30;

    private static final long LOW = 0xffff_ffffL;

    private Numbers() {}

    static int sum(int a, int b) {
        return a + b;
    }

    static long sum(long a, long b) {
        return a + b;
    }

    static double sum(double a, double b) {
        return a + b;
    }

    /** TeaVM rounds halves up instead of to even. */
    static double rint(double x) {
        double whole = 1L << 52;
        return Math.abs(x) < whole ? Math.copySign(Math.abs(x) + whole - whole, x) : x;
    }

    static long unsignedMultiplyHigh(long a, long b) {
        long low = (a & LOW) * (b & LOW);
        long middle = (a >>> 32) * (b & LOW) + (low >>> 32);
        long other = (a & LOW) * (b >>> 32) + (middle & LOW);
        return (a >>> 32) * (b >>> 32) + (middle >>> 32) + (other >>> 32);
    }

    static long maxMemory(Runtime runtime) {
        return MEMORY;
    }
}
