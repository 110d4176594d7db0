package dev.drydock.engine.server;

/** Counts a server's requests and busy cores, at present and integrated over time. */
public final class Occupancy {
    private int present;
    private int busy;
    private long taken;
    private long left;
    private long changed;
    private double presentArea;
    private double busyArea;

    /** Starts with an idle server. */
    public Occupancy(long now) {
        this.changed = now;
    }

    /** Records the arrival of a request; returns the number of requests at the server. */
    public int enter(long now) {
        add(now);
        taken++;
        return ++present;
    }

    /** Records that a request has left; returns the number of remaining requests. */
    public int exit(long now) {
        add(now);
        left++;
        return --present;
    }

    /** Records a change in the number of busy cores. */
    public void busy(int change, long now) {
        add(now);
        busy += change;
    }

    private void add(long now) {
        long span = now - changed;
        if (span > 0) {
            busyArea += (double) busy * span;
            presentArea += (double) present * span;
            changed = now;
        }
    }

    /** Returns the number of requests at the server, waiting and in service. */
    public int present() {
        return present;
    }

    /** Returns the number of busy cores. */
    public int busy() {
        return busy;
    }

    /** Returns the total number of accepted requests. */
    public long taken() {
        return taken;
    }

    /** Returns the number of accepted requests that have left. */
    public long left() {
        return left;
    }

    /** Returns the integral over time of the number of busy cores, in core-nanoseconds. */
    public double busyArea(long now) {
        add(now);
        return busyArea;
    }

    /** Returns the integral over time of the number of requests at the server, in nanoseconds. */
    public double presentArea(long now) {
        add(now);
        return presentArea;
    }
}
