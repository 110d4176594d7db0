/** Mixes bits for the hashes and random numbers of every layer. Not public API: it may change in any version. */
package dev.drydock.protocol.hash;
