package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.function.IntPredicate;

/** Servers that a request should avoid, so that a retry or hedge goes elsewhere. */
public final class Avoid {
    private Avoid() {}

    /** Returns the server to avoid, or {@link Policy#NOBODY} if there is none or it is the only choice. */
    static int of(Request request, Servers among) {
        int avoid = request.avoid();
        return avoid >= 0 && among.count() > 1 ? avoid : Policy.NOBODY;
    }

    /** Returns true if the request avoids this server, and it is not the only choice. */
    static boolean includes(Request request, Servers among, int server) {
        return among.count() > 1 && request.avoids(server);
    }

    /**
     * Returns the servers to avoid as nginx does: all at which the request was tried. If it was tried at every server,
     * where nginx gives up, only the last and those with an attempt under way are avoided.
     */
    public static IntPredicate tried(Request request, Servers among) {
        int last = of(request, among);
        if (last == Policy.NOBODY) {
            return server -> false;
        }
        for (int i = 0; i < among.count(); i++) {
            if (!request.wasTriedAt(among.at(i))) {
                return request::wasTriedAt;
            }
        }
        return request::avoids;
    }
}
