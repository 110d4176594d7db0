package dev.drydock.sim.service.server;

import dev.drydock.engine.balance.Attempt;
import dev.drydock.protocol.balance.Load;

/**
 * An attempt as its server sees it. The object is reused. Fields that every job needs come first, to use few cache
 * lines.
 */
public final class Job extends Attempt {
    /** Instead of a request number: the job is no longer needed. */
    public static final int NOBODY = -1;
    /** Instead of a request number: an active check of its server, identified by {@link #number}. */
    public static final int CHECK = -2;
    /** Instead of a request number: the cost of a probe, which needs no answer. */
    static final int PROBE = -3;

    /** Not at its server, but on the way there or back. Every free row is in this state. */
    static final byte AWAY = 0;
    /** At its server, waiting for a core. */
    static final byte WAITING = 1;
    /** At its server, on a core or a share of one. */
    static final byte IN_SERVICE = 2;
    /** Accepted by a server that never answers it. */
    static final byte HELD = 3;
    /** Lost: it will never be answered. */
    static final byte LOST = 4;
    /** At its server, on a core that waits for the answers of other services. */
    static final byte CALLING = 5;
    /** Accepted by the kernel of a server that is frozen. */
    static final byte UNREAD = 6;

    /** Row in the table of jobs. */
    public final int row;
    /** Number of its request, or {@link #NOBODY}, {@link #CHECK} or {@link #PROBE}. */
    public int request;
    /** Remaining work, in nanoseconds of a core of speed 1; for a job in service, as of {@link #since}. */
    public long work;
    /** Time of arrival at its server. */
    public long arrived;
    /** Time at which its server read it, which admission rules go by; later than its arrival only after a freeze. */
    long read;
    /** Time it waited at its server for a core; for a waiting job, until {@link #since}. */
    public long waited;
    /** When its caller stops waiting, as far as its server knows; {@link Long#MAX_VALUE} for never. */
    long deadline;
    /** When it started to wait, when its {@link #work} was last updated in service, or when its answer left. */
    long since;
    /** Row of the job before it in a {@link JobList}. */
    int previous;

    /** Time it was on a core, once it has left; only for services whose callers may give up. */
    public long spent;
    /** Hash of its request's key. */
    public long key;
    /** Seed of the draws for the parts of its request. */
    public long seed;
    /** Priority of its request; 0 is served first. */
    public int priority;
    /** Its row among the jobs that wait for other services. */
    public int calls;
    /** Number of requests at its server on arrival, including itself. */
    public int beside;
    /** Number of the blame for what has gone wrong with it; negative while nothing has. */
    public int blame;

    /** Load that its server reports with the answer; null if it reports none. */
    public Load load;

    /** Whether it is a poison message, which calls no other service. */
    public boolean poisoned;

    /** Null unless its server runs in a container. */
    CpuLosses.OfJob losses;

    /** Is notified of its outcome; null for the cost of a probe. */
    JobSender sender;
    /** Whether it was cancelled before it reached its server. */
    boolean stopped;
    /** Its state, one of the constants above. */
    byte state;
    /** Number of times the row was freed. */
    int generation;
    /**
     * Number of the latest scheduled end; never reset, so that an end scheduled for the row's previous job is not
     * mistaken for one of this job.
     */
    int plan;
    /** Order of arrival at its server, if the discipline uses it. */
    long ticket;
    /** Key in a {@link JobHeap}. */
    double rank;
    /** Under processor sharing: core time, at its arrival, of a job that has always been at the server. */
    double onCore;
    /** In a container, or for a witness: its {@link #work} when it arrived. */
    long size;
    /** Position in a {@link JobHeap}, or its core under a preemptive discipline. */
    int place;

    Job(int row) {
        this.row = row;
    }

    /** Reads fields from each of its cache lines, for the {@link Prefetcher}. */
    long prefetch() {
        return work + since + plan + state;
    }

    /** Removes and returns its {@link #load}. */
    public Load takeLoad() {
        Load reported = load;
        if (reported != null) {
            load = null;
        }
        return reported;
    }

    /** Returns true if it will never be answered. */
    public boolean isLost() {
        return state == LOST;
    }

    /** Returns true if it is at its server, rather than on the way, or waiting for other services without a core. */
    public boolean isAtServer() {
        return state != AWAY;
    }

    /** Notes that its answer starts to travel. */
    public void leaves(long now) {
        since = now;
    }

    /** Returns when its answer started to travel. */
    public long leftAt() {
        return since;
    }

    /** Returns the argument of events about this job, which differs from those of other jobs in its row. */
    public long handle() {
        return (long) generation << 32 | row;
    }
}
