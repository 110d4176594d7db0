/** Lets invariants remember something about each index of a log, and forget what no node can get to. Not public API. */
package dev.drydock.protocol.memory;
