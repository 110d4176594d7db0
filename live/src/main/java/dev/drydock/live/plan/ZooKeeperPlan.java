package dev.drydock.live.plan;

/**
 * The settings of {@code zoo.cfg}, and the session timeout that clients ask for.
 *
 * @param syncLimit in ticks
 * @param initLimit in ticks
 */
public record ZooKeeperPlan(
        int sessionMillis, int tickMillis, int minSessionMillis, int maxSessionMillis, int syncLimit, int initLimit)
        implements RegistryPlan {}
