/** What commands print with {@code --json}: records become JSON, and their types become its schema. */
package dev.drydock.report.json;
