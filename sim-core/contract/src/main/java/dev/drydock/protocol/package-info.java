/**
 * The contract between a distributed protocol and its driver: the simulator, the schedule search or a live node.
 *
 * <p>A {@link dev.drydock.protocol.Protocol} is a deterministic function. For each {@link dev.drydock.protocol.Input}
 * it returns a new state and calls methods of {@link dev.drydock.protocol.Effects}, in order, for everything that
 * should happen: sending, writing, setting timers. It reads no clock, draws no random numbers and uses no threads,
 * sockets or files. So the same class is simulated, searched and run live without changes.
 *
 * <p>To add a protocol, implement {@code Protocol} and {@link dev.drydock.protocol.ProtocolProvider}, and name the
 * provider in {@code META-INF/services/dev.drydock.protocol.ProtocolProvider}.
 */
package dev.drydock.protocol;
