/** Checks a teacher's lesson, and replays students' saved scripts against its goals. */
package dev.drydock.player.homework;
