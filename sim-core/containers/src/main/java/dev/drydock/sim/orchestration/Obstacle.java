package dev.drydock.sim.orchestration;

import dev.drydock.record.Ending;

/**
 * The reason why an orchestrator cannot do what an operator wants.
 *
 * @param reason a sentence without its full stop
 * @param command a command that shows more about the obstacle or removes it
 * @param lasts false if it may go away by itself, as when a container is still starting
 */
public record Obstacle(String reason, String command, boolean lasts) {
    /** Creates an obstacle that does not go away by itself. */
    public Obstacle(String reason, String command) {
        this(reason, command, true);
    }

    /** Returns the same obstacle as one that may go away by itself. */
    public Obstacle passing() {
        return new Obstacle(reason, command, false);
    }

    @Override
    public String toString() {
        return reason + Ending.SEPARATOR + advice();
    }

    /** Returns the command as advice. */
    public String advice() {
        return "try: " + command;
    }
}
