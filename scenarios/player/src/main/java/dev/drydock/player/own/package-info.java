/**
 * Plays of one's own: {@link dev.drydock.player.own.OwnPlay} opens a script or a story, in which nothing happens by itself,
 * and lists what could happen next.
 */
package dev.drydock.player.own;
