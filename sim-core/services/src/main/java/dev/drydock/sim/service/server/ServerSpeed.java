package dev.drydock.sim.service.server;

/** What makes one server slower or faster than most servers of its service, and the time that it loses by that. */
final class ServerSpeed {

    private final SimServer server;

    /** Work that a core does per nanosecond when nothing changes its speed. */
    private double usual;

    private double share = 1;

    /** Null if the speed only changes because of faults. */
    private Pace pace;

    /** Null until its speed differs. */
    private Slowdown slowdown;

    ServerSpeed(SimServer server) {
        this.server = server;
        this.usual = server.spec.speed();
        noteSlowdown(usual);
    }

    double usual() {
        return usual;
    }

    void usual(double speed) {
        usual = speed;
        update();
    }

    /** Sets the speed as a share of the usual speed, apart from faults. */
    void share(double of) {
        share = of;
        update();
    }

    /** Starts the warm-up, drift, noise and pauses. */
    void startPace() {
        pace = new Pace(server);
        pace.begin();
    }

    /** Ends the pauses of a process that has gone down. */
    void wentDown() {
        if (pace != null) {
            pace.stop();
        }
    }

    /** Gives a new process its own warm-up and pauses. */
    void restarted() {
        if (pace != null) {
            pace.restarted();
        }
    }

    /** Gives the server its rate after the share, the faults or its life have changed. */
    void update() {
        double next = server.isFrozen() ? 0 : usual * share * server.condition().speed();
        noteSlowdown(next);
        server.rate(next);
    }

    Slowdown slowdown() {
        return slowdown;
    }

    private void noteSlowdown(double next) {
        if (slowdown != null || next != server.all.usualSpeed()) {
            Slowdown.Kind kind = slowest();
            slowdown = slowdown == null ? new Slowdown(kind, server.all.spare) : slowdown;
            slowdown.changed(kind, 1 - next / server.all.usualSpeed(), server.simulation.now());
        }
    }

    /** Returns what takes most of its speed now. */
    private Slowdown.Kind slowest() {
        double fault = server.condition().speed();
        double machine = usual / server.spec.speed();
        double own = server.spec.speed() / server.all.usualSpeed();
        double least = Math.min(Math.min(fault, share), Math.min(machine, own));
        if (fault > 0 && server.isFrozen()) {
            return Slowdown.Kind.PAUSES;
        } else if (least >= 1) {
            return Slowdown.Kind.VARYING;
        } else if (least == fault) {
            return fault == 0 ? Slowdown.Kind.FROZEN : Slowdown.Kind.FAULT;
        } else if (least == share) {
            return pace == null ? Slowdown.Kind.VARYING : pace.slowest();
        }
        return least == machine ? Slowdown.Kind.SLOW_MACHINE : Slowdown.Kind.SLOWER;
    }
}
