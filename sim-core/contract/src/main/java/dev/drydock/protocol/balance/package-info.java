/**
 * The contract between load balancing and its driver, which is the simulator or a real proxy. A policy, a caller, a
 * health view and an admission rule are small state machines that belong to one balancer or one server. The driver
 * tells them what happened and when, and they decide what to do. They never read a clock, create their own random
 * numbers, use threads or do I/O, so the same calls with the same random numbers always give the same results.
 *
 * <p>Unlike a {@link dev.drydock.protocol.Protocol}, they are mutable: choosing a server takes some ten nanoseconds and
 * allocates nothing.
 *
 * <p>Times are nanoseconds on the driver's clock, which never runs backwards. Servers are identified by small numbers
 * from 0; a number is never reused for another server.
 *
 * <p>To add a policy, implement {@link dev.drydock.protocol.balance.Policy} and {@link
 * dev.drydock.protocol.balance.PolicyProvider}, and name the provider in {@code
 * META-INF/services/dev.drydock.protocol.balance.PolicyProvider}.
 */
package dev.drydock.protocol.balance;
