/** What readers find in the files of a user, before it becomes a scenario. */
package dev.drydock.imports.draft;
