/** Records what happens to the nodes of a group, and finds each of their states again. */
package dev.drydock.player.tape;
