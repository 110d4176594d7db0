/** The text of scripts and stories: chapters, commands, narration, questions and goals. Nothing here plays them. */
package dev.drydock.player.story;
