/**
 * Topics of Kafka with one consumer group. The producer chooses a partition by the key; the group's coordinator gives each partition to one
 * member; a member polls, handles what it got, and commits offsets. The nodes of the broker are not simulated.
 */
package dev.drydock.sim.service.queue.kafka;
