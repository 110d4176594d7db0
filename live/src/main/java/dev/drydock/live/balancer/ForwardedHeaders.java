package dev.drydock.live.balancer;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.WorkHeaders;

/**
 * Selects the headers that a balancer forwards. Headers of the connection itself (RFC 9110, 7.6.1) and those between
 * balancers and servers are left out.
 */
final class ForwardedHeaders {
    private static final String OWN = "x-drydock-";

    private ForwardedHeaders() {}

    /** Copies the headers of a client's request. */
    static void request(Headers from, HeaderText to) {
        from.forEach((name, value) -> {
            boolean described = name.equals(WorkHeaders.KEY)
                    || name.equals(WorkHeaders.PRIORITY)
                    || name.equals(WorkHeaders.REQUEST);
            if (described || isForTheOtherEnd(name, from)) {
                to.pass(name, value);
            }
        });
        to.with("Via", "1.1 drydock");
    }

    /** Copies the headers of a server's answer. */
    static void answer(Headers from, HeaderText to) {
        from.forEach((name, value) -> {
            if (isForTheOtherEnd(name, from)) {
                to.pass(name, value);
            }
        });
    }

    private static boolean isForTheOtherEnd(String name, Headers all) {
        return switch (name) {
            case "connection",
                    "keep-alive",
                    "proxy-connection",
                    "proxy-authenticate",
                    "proxy-authorization",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    // Written again for the next connection.
                    "content-length",
                    "expect",
                    "host" -> false;
            default -> !name.startsWith(OWN) && !all.lists("connection", name);
        };
    }
}
