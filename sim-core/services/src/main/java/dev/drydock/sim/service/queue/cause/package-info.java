/**
 * Why the messages of a queue were lost, repeated or late. Consumers and brokers report time that they lose, and a message that waits
 * is charged with as much of that time as it would have been spared. Nothing here changes the course of a trial.
 */
package dev.drydock.sim.service.queue.cause;
