package dev.drydock.protocol.collection;

import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest request of each recent operator, which a group keeps with its members. A late copy of an earlier request can then
 * be refused, instead of undoing a later change.
 */
public final class OperatorRequests {
    private static final int OPERATORS = 16;

    private OperatorRequests() {}

    /** Returns these requests with one in place of its operator's earlier one. */
    public static List<RequestId> with(List<RequestId> requests, RequestId request) {
        List<RequestId> latest = new ArrayList<>(requests);
        latest.removeIf(other -> other.session() == request.session());
        latest.add(request);
        return List.copyOf(latest.subList(Math.max(0, latest.size() - OPERATORS), latest.size()));
    }

    /** Whether these requests have a later one of the same operator. */
    public static boolean haveLater(List<RequestId> requests, RequestId request) {
        return requests.stream()
                .anyMatch(other -> other.session() == request.session() && other.sequence() > request.sequence());
    }
}
