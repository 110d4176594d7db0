/**
 * The player: opens any moment of a simulated run, or a play of one's own, and answers what a page or a terminal shows.
 */
package dev.drydock.player;
