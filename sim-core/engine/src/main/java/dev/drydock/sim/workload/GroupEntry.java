package dev.drydock.sim.workload;

import dev.drydock.engine.Boot;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import java.util.function.ObjLongConsumer;

/** Lets the servers of services be clients of the group. Their operations are measured and checked like all others. */
public interface GroupEntry {
    /**
     * Starts an operation.
     *
     * @param site of the client: an index into the cluster's {@code callers}
     * @param key its number, or {@link Operations#OWN}
     * @param listener hears its end once, and never from within this method
     */
    Started start(int site, OperationKind kind, int key, Listener listener);

    /** Returns true if the group, or one of its shards, cannot answer now. */
    boolean isInTrouble();

    /** Returns true if, from the end of the load on, its answers may be due to the quiet ending alone. */
    boolean isRescued();

    /** Returns a cause with its details and its key, after the trial. */
    Term term(OperationCause cause);

    /** An operation. It may be used until its listener has handled its end. */
    interface Started {
        /** Gives it up now, because its caller's time is over. */
        void expire();

        /** Gives it up now, because its server has crashed or is cut off. */
        void drop();

        /** Reports its time so far, in nanoseconds by cause. */
        void split(ObjLongConsumer<OperationCause> into);
    }

    /** Waits for an operation. */
    interface Listener {
        /** Handles its end. A compare-and-set that found another value has been answered too. */
        void ended(End end);

        /** Returns the process that sends the operation; null if nothing can stop that. */
        default Boot sender() {
            return null;
        }
    }

    /** How an operation has ended. */
    enum End {
        ANSWERED,
        /** A node refused it or could not tell its outcome, and the client does not try again. */
        FAILED,
        /** It was given up for lack of time. */
        TIMED_OUT
    }
}
