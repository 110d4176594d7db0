/** Renders {@link dev.drydock.record.Block}s for terminals, pages and JSON. */
package dev.drydock.report.block;
