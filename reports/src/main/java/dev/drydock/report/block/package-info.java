/** Renders {@link dev.drydock.record.Block}s for terminals and pages. */
package dev.drydock.report.block;
