/** Formats counts and times for the messages and reports of every layer. Not public API: it may change in any version. */
package dev.drydock.protocol.text;
