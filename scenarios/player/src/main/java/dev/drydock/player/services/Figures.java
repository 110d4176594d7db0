package dev.drydock.player.services;

/** Numbers and times for people. */
public final class Figures {
    private static final long[] UNITS = {1, 1_000, 1_000_000, 1_000_000_000};
    private static final String[] NAMES = {" ns", " µs", " ms", " s"};

    private Figures() {}

    /** Returns a number with up to three digits that matter, or more if it is large. */
    static String of(double value) {
        if (!(Math.abs(value) < Integer.MAX_VALUE)) {
            return String.valueOf(value);
        }
        double size = Math.abs(value);
        int places = size >= 99.95 ? 0 : size >= 9.995 ? 1 : size >= 0.9995 ? 2 : 3;
        long scale = 1;
        for (int i = 0; i < places; i++) {
            scale *= 10;
        }
        long scaled = Math.round(size * scale);
        StringBuilder text = new StringBuilder(value < 0 && scaled > 0 ? "-" : "").append(scaled / scale);
        long rest = scaled % scale;
        if (rest > 0) {
            String digits = String.valueOf(rest + scale).substring(1);
            int end = digits.length();
            while (digits.charAt(end - 1) == '0') {
                end--;
            }
            text.append('.').append(digits, 0, end);
        }
        return text.toString();
    }

    /** Returns a span of time in the unit that fits. */
    public static String time(long nanos) {
        int unit = 0;
        while (unit < UNITS.length - 1 && nanos >= UNITS[unit + 1]) {
            unit++;
        }
        return of((double) nanos / UNITS[unit]) + NAMES[unit];
    }

    /** Returns a number with a noun, which loses its final s in front of a space or the end if the number is 1. */
    static String count(double value, String noun) {
        String text = of(value);
        int end = noun.indexOf(' ') < 0 ? noun.length() : noun.indexOf(' ');
        boolean one = text.equals("1") && end > 2 && noun.charAt(end - 1) == 's';
        return text + " " + (one ? noun.substring(0, end - 1) + noun.substring(end) : noun);
    }
}
