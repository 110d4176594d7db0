package dev.drydock.protocol;

/** A message between two nodes of a group: an immutable value. */
public interface Message {

    /** Returns the approximate size on the wire, in bytes, for the bandwidth model; at least 1. */
    int bytes();
}
