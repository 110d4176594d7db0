package dev.drydock.protocol.placement;

/**
 * A container, or several that are placed together, as a placement policy sees it.
 *
 * @param group the group of which it is a replica
 * @param replica its number within the group, from 0
 * @param requests the resources to reserve for it on its machine
 */
public record Demand(String group, int replica, Resources requests) {}
