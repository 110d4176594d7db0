/** Immutable collections for the states of protocols. */
package dev.drydock.protocol.collection;
