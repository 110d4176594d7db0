package dev.drydock.player.queues;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Pairs of numbers over time, such as the waiting and the delivered messages of a broker. All curves share a limit on their points.
 * Beyond it, each keeps only the highest and the last point of equal stretches of time, so that a whole trial always fits.
 */
final class Levels {
    private final int most;
    private final List<Curve> curves = new ArrayList<>();
    private int points;
    /** Length of the stretches; 0 while every change is kept. */
    private long grain;

    /** Creates curves with at most this number of points together, or two each. */
    Levels(int most) {
        this.most = most;
    }

    /** Adds a curve, which is zero from now on. */
    Curve add(long now) {
        Curve curve = new Curve();
        curves.add(curve);
        curve.set(now, 0, 0);
        return curve;
    }

    /** Returns the length of the stretches in nanoseconds; 0 if every change is kept. */
    long grain() {
        return grain;
    }

    private void thin(long now) {
        while (points > most / 4 * 3 && grain <= now) {
            grain = Math.max(1_000, 2 * grain);
            curves.forEach(Curve::thin);
        }
    }

    /** One pair of numbers over time. */
    final class Curve {
        private long[] times = new long[16];
        private int[] waiting = new int[16];
        private int[] active = new int[16];
        private int count;

        /** Sets both numbers. Of several changes at one instant, the last counts. */
        void set(long now, int first, int second) {
            put(now, first, second);
            if (points > most) {
                Levels.this.thin(now);
            }
        }

        private void put(long now, int first, int second) {
            int last = count - 1;
            if (count > 0 && times[last] == now) {
                write(last, now, first, second);
            } else if (count > 0 && waiting[last] == first && active[last] == second) {
                return;
            } else if (grain > 0 && count > 1 && times[last - 1] / grain == now / grain) {
                if (waiting[last] + active[last] > waiting[last - 1] + active[last - 1]) {
                    write(last - 1, times[last], waiting[last], active[last]);
                }
                write(last, now, first, second);
            } else {
                write(count++, now, first, second);
                points++;
            }
        }

        private void write(int point, long time, int first, int second) {
            if (point == times.length) {
                times = Arrays.copyOf(times, 2 * point);
                waiting = Arrays.copyOf(waiting, 2 * point);
                active = Arrays.copyOf(active, 2 * point);
            }
            times[point] = time;
            waiting[point] = first;
            active[point] = second;
        }

        private void thin() {
            int before = count;
            points -= count;
            count = 0;
            for (int point = 0; point < before; point++) {
                put(times[point], waiting[point], active[point]);
            }
        }

        int count() {
            return count;
        }

        long time(int point) {
            return times[point];
        }

        /** Returns the messages that wait: at a broker for a delivery, at a server for a handler. */
        int waiting(int point) {
            return waiting[point];
        }

        /** Returns the others: those that a broker has delivered, or that a server handles. */
        int active(int point) {
            return active[point];
        }
    }
}
