package dev.drydock.imports.trace;

/** What can be wrong with a span, and what the import does about it. */
enum Flaw {
    DUPLICATE("Duplicate spans, counted once"),
    REUSED_ID("Spans that reuse an id, so calls may have the wrong caller"),
    UNTIMED("Spans without a valid start and end, left out"),
    CIRCULAR("Spans whose parents form a cycle, left out"),
    ORPHAN("Spans whose parent is missing"),
    MISSING("Missing server spans, counted as load"),
    UNANSWERED("Calls to an unknown service, counted as own time"),
    SKEWED("Spans with skewed clocks, moved into their caller's span"),
    PROBE("Brief requests without calls, such as health checks, left out (do not count them in --rate)"),
    FAILED("Failed requests, counted as load but not simulated as errors");

    final String words;

    Flaw(String words) {
        this.words = words;
    }
}
