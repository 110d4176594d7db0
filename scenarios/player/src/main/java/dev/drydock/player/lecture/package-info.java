/** What the lecture view of the page shows: chapters of lessons frame by frame, and whether a student has reached a goal. */
package dev.drydock.player.lecture;
