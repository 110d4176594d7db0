package dev.drydock.sim.service.server;

import dev.drydock.sim.Simulation;

/** Attempts of one service that are in progress; a job is an attempt as a server sees it. */
public final class Jobs extends Rows<Job> {
    private final Simulation simulation;

    Jobs(Simulation simulation) {
        super(Job::new);
        this.simulation = simulation;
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
        Job job = open();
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
        job.spent = 0;
        close(job.row);
    }

    /** Makes a job the successor of a row in a list. */
    void link(int row, Job job) {
        links[row] = job.row;
        job.previous = row;
    }

    /** Returns the successor of a row in its list; any number if it has none. */
    int after(int row) {
        return links[row];
    }

    /** Returns the job of a {@linkplain Job#handle handle}; null if it has ended. */
    public Job current(long handle) {
        Job job = at((int) handle);
        return job.generation == (int) (handle >>> 32) ? job : null;
    }
}
