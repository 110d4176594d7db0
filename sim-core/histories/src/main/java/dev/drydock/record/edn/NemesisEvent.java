package dev.drydock.record.edn;

/**
 * An event of a process that is not a client, usually the nemesis, such as the start or end of a fault.
 *
 * @param process its name without the colon, such as {@code nemesis}
 * @param type {@code invoke} or {@code info}, usually one of each for every action
 * @param function such as {@code start-partition}
 * @param value as written, such as {@code [:isolated #{n1 n2}]}, or {@code nil}
 * @param nanos the time, on the clock of the history's operations
 * @param line in the file, from 1
 */
public record NemesisEvent(String process, String type, String function, String value, long nanos, int line) {}
