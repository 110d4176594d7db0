/** Describes a moment of a run to people: what just happened and why, each node's state, and what comes next. */
package dev.drydock.player.scene;
