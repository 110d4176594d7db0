package dev.drydock.sim;

/** A part of a simulation that handles events. */
public abstract class Entity {
    private final int id;

    /** Registers the entity with a simulation. */
    protected Entity(Simulation simulation) {
        this.id = simulation.join(this);
    }

    /** Returns the position of this entity in the order of registration, from 0. */
    public final int id() {
        return id;
    }

    /**
     * Handles an event that is due. Runs to completion.
     *
     * @param kind one of the entity's own small constants, 0 to 255
     * @param argument the number that was scheduled with the event
     * @param payload the object that was scheduled with the event, or null
     */
    protected abstract void handle(int kind, long argument, Object payload);
}
