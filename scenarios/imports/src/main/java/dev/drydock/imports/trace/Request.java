package dev.drydock.imports.trace;

import java.util.ArrayList;
import java.util.List;

/** One request to one service. Times are in nanoseconds. */
final class Request {
    final TracedService service;

    /** Its first span, or the caller's if it has none. */
    final int span;

    /** Its start and end as its caller saw them, on the caller's clock. */
    long start;

    long end;

    /** How much longer the client's span is than the server's; negative without such a pair. */
    long outside = -1;

    /** False if it failed along with any caller, was given up, or its trace has gaps. */
    boolean sound;

    /** The requests that it waited for, in the order of their start. */
    List<Request> calls = List.of();

    Request(TracedService service, int span, long start, long end) {
        this.service = service;
        this.span = span;
        this.start = start;
        this.end = end;
    }

    void waitsFor(Request call) {
        if (calls.isEmpty()) {
            calls = new ArrayList<>(2);
        }
        calls.add(call);
    }
}
