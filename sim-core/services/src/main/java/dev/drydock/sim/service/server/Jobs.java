package dev.drydock.sim.service.server;

import dev.drydock.sim.Simulation;
import java.util.Arrays;

/** Attempts of one service that are in progress; a job is an attempt as a server sees it. */
public final class Jobs {
    private final Simulation simulation;
    private final Rows<Job> rows = new Rows<>(this::create);
    /** By row: the row after it in its {@link JobList}. Is apart from the jobs, so that appending touches no other job. */
    private int[] next = {};

    Jobs(Simulation simulation) {
        this.simulation = simulation;
    }

    private Job create(int row) {
        if (row == next.length) {
            next = Arrays.copyOf(next, 2 * row + 1);
        }
        return new Job(row);
    }

    /**
     * Takes a row for a job that is sent to a server now.
     *
     * @param sender is notified of its outcome
     * @param request the number of its request, or {@link Job#CHECK}
     * @param number among the attempts of its request, or the checks of its server
     * @param work in nanoseconds of a core of speed 1
     * @param deadline when its caller stops waiting, as far as its server knows; {@link Long#MAX_VALUE} for never
     */
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    public Job open(JobSender sender, int request, int number, int server, long work, long deadline) {
        Job job = rows.open();
        job.identify(number, server, simulation.now());
        // A read is cheaper than writing an unchanged reference, which the garbage collector has to note.
        if (job.sender != sender) {
            job.sender = sender;
        }
        job.request = request;
        job.work = work;
        job.deadline = deadline;
        job.waited = 0;
        job.blame = -1;
        job.stopped = false;
        job.poisoned = false;
        job.priority = 0;
        return job;
    }

    /** Frees the row of a job. */
    public void close(Job job) {
        job.generation++;
        rows.close(job.row);
    }

    /** Returns the job in a row, in use or not. */
    public Job at(int row) {
        return rows.at(row);
    }

    /** Makes a job the successor of a row in a list. */
    void link(int row, Job job) {
        next[row] = job.row;
        job.previous = row;
    }

    /** Returns the successor of a row in its list; any number if it has none. */
    int next(int row) {
        return next[row];
    }

    /** Returns the job of a {@linkplain Job#handle handle}; null if it has ended. */
    public Job current(long handle) {
        Job job = at((int) handle);
        return job.generation == (int) (handle >>> 32) ? job : null;
    }

    /** Returns the number of jobs in progress. */
    public int size() {
        return rows.size();
    }
}
