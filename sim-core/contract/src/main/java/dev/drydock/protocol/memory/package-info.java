/**
 * Bounds memory: lets invariants forget the indexes of a log that no node can get to, and fits the heap and collector of child
 * JVMs to the user's options. Not public API.
 */
package dev.drydock.protocol.memory;
