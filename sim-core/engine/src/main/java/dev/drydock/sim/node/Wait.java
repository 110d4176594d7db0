package dev.drydock.sim.node;

/** The waits on the way from the arrival of a message to one of its effects. */
public sealed class Wait permits NodeWaits {
    long at;
    long write;
    long arrived;
    long unsent;
    long processor;
    long disk;
    long processorLost;
    long diskLost;
    int from;
    Object message;

    /** Returns the time in the processor's queue and in the processor. */
    public long processor() {
        return processor;
    }

    /** Returns the time until a write was durable. */
    public long disk() {
        return disk;
    }

    /** Returns the part of {@link #processor} that is due to throttling or to waiting for a core. */
    public long processorLost() {
        return processorLost;
    }

    /** Returns that part of {@link #disk}: the node noticed late that the write was durable. */
    public long diskLost() {
        return diskLost;
    }

    /** Returns the endpoint that sent the message; -1 if the work began with a timer. */
    public int from() {
        return from;
    }

    /** Returns when the work arrived, by the {@linkplain NodeWaits#now clock of the nodes}. */
    public long arrived() {
        return arrived;
    }

    /** For a message that was sent: returns when. */
    public long sent() {
        return at;
    }

    /** For a message that was sent: returns how long it would take to leave if nothing were sent after it. */
    public long unsent() {
        return unsent;
    }

    /** Returns the message. */
    public Object message() {
        return message;
    }

    /** Copies another wait. */
    public void set(Wait other) {
        arrived = other.arrived;
        processor = other.processor;
        disk = other.disk;
        processorLost = other.processorLost;
        diskLost = other.diskLost;
        from = other.from;
        message = other.message;
    }
}
