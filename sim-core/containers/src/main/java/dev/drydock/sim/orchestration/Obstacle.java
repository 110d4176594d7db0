package dev.drydock.sim.orchestration;

/**
 * The reason why an orchestrator cannot do what an operator wants.
 *
 * @param reason a sentence without its full stop
 * @param command a command that shows more about the obstacle or removes it
 */
public record Obstacle(String reason, String command) {
    @Override
    public String toString() {
        return reason + "; try: " + command;
    }
}
