/** Records the messages of a trial's queues, and describes the way of each. */
package dev.drydock.player.queues;
