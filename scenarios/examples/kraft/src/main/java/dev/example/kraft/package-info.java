/**
 * Runs Kafka's {@code KafkaRaftClient} as a guest. Begin at {@code KraftGuest}, which connects it to a thread
 * ({@code PollLoop}), a network ({@code Transport}), a disk ({@code JournalLog}) and an application
 * ({@code KeyValueMachine}). Only {@code Shim} is written for each version of Kafka.
 */
package dev.example.kraft;
