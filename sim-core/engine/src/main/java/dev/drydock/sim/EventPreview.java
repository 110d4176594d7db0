package dev.drydock.sim;

/** Looks at events before they happen, without any effect on the simulation. */
@FunctionalInterface
public interface EventPreview {

    /** Looks at an event that will probably happen soon. */
    void comes(Entity target, int kind, long argument);
}
