package dev.drydock.spark;

import java.util.List;

/** Machines that run tasks, and run them again if a machine is lost. No method waits for them. */
interface Cluster {
    /** Gets what becomes of submitted tasks, from any thread. */
    interface Listener {
        /** Called once for each task, with its index among those that were submitted together. */
        void ended(int task, byte[] outcome);

        /** Called if some of the tasks will never end. */
        void failed(RuntimeException problem);
    }

    /**
     * Returns the number of tasks that can run at once; 0 while there is no executor.
     *
     * @throws RuntimeException if the cluster cannot be used, or has had no executor for too long
     */
    int cores();

    /** Makes the bytes of a {@link Wire.Scenario} available to the tasks that follow. */
    void begin(byte[] scenario);

    /** Queues one task for the bytes of each {@link Wire.Batch}. */
    void submit(List<byte[]> batches, Listener listener);

    /** Cancels the tasks that are left, and forgets the scenario. */
    void end();
}
