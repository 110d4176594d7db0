/**
 * The folder of a run. Files are written atomically: after a crash or on a full disk, a file has either its old content
 * or its new one.
 */
package dev.drydock.record.files;
