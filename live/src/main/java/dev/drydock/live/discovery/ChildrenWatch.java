package dev.drydock.live.discovery;

import dev.drydock.live.system.ZooKeeperSession;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Consumer;

/** Reads the children of a service's node in ZooKeeper, and again whenever the watch fires or the client reconnects. */
final class ChildrenWatch implements Listing {
    private static final long RETRY_NANOS = 500_000_000;

    private final ZooKeeperSession session;
    private final String service;
    private String path = "";

    ChildrenWatch(ZooKeeperSession session, String service) {
        this.session = session;
        this.service = service;
    }

    @Override
    public long read(Consumer<Collection<String>> listed) throws IOException {
        if (session.open() || path.isEmpty()) {
            path = session.service(service);
        }
        listed.accept(session.watchChildren(path));
        return ClientLoop.UNTIL_WOKEN;
    }

    @Override
    public long retryNanos() {
        return RETRY_NANOS;
    }
}
