/**
 * Reads {@code haproxy.cfg}, by chapters 2, 4 and 5 of HAProxy's configuration manual. The parser is our own, because
 * HAProxy's makers offer theirs only in C and Go.
 */
package dev.drydock.imports.haproxy;
