/**
 * Imports distributed traces. {@code SpanJson} streams files into {@code Spans}, {@code SpanTree} links them, {@code Requests}
 * finds the requests of each service, {@code CallPlan} chooses the calls that a scenario can express, and {@code TracedSystem}
 * fills the draft.
 */
package dev.drydock.imports.trace;
