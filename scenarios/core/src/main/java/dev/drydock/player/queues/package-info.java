/** Records the messages of a trial's queues, and tells the way of each. */
package dev.drydock.player.queues;
