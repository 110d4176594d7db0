/** Shows where the containers of files would be placed and why, and what each failure takes down. */
package dev.drydock.manifest.place;
