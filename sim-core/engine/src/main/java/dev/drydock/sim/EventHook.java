package dev.drydock.sim;

/** Called after every event of a simulation. */
@FunctionalInterface
public interface EventHook {

    /** Called after the entity has handled an event of this kind. */
    void after(Entity target, int kind);
}
