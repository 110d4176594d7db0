package dev.drydock.check.schedule.guided;

/**
 * Repairs logs of more than 128 entries, and sometimes of more than 256. From there on an index no longer fits in a byte, and
 * equal boxed numbers are different objects.
 */
final class LongLog extends FarBehind {
    LongLog(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        int half = Mix.any(dice, 70, 70, 70, 135);
        begin(half);
        fallBehind(half, true);
        fallBehind(Mix.any(dice, 3, 6), chance(50));
        rest();
    }
}
