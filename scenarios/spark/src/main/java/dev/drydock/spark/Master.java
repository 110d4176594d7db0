package dev.drydock.spark;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Stream;

/** The URL of a cluster's master, as Spark writes it. */
record Master(String url) {
    static final String FORMS = "spark://HOST:7077, local[*] or another master URL of Spark";

    private static final String STANDALONE = "spark://";
    private static final int CONNECT_MILLIS = 10_000;

    /** True if driver and master can only be on this machine. */
    boolean isOnLoopback() {
        return url.startsWith("local")
                || (url.startsWith(STANDALONE)
                        && addresses().stream()
                                .allMatch(each -> !each.isUnresolved()
                                        && each.getAddress().isLoopbackAddress()));
    }

    /**
     * Connects to a standalone master, because Spark would try for a minute without a word.
     *
     * @throws EnvironmentException if none of its addresses accepts a connection
     */
    void checkReachable() {
        String problem = null;
        for (InetSocketAddress address : addresses()) {
            try (Socket socket = new Socket()) {
                socket.connect(address, CONNECT_MILLIS);
                return;
            } catch (IOException e) {
                problem = address.isUnresolved() ? "unknown host" : e.getMessage();
            }
        }
        if (problem != null) {
            throw new EnvironmentException("cannot reach Spark's master at " + url + " (" + problem
                    + "): start it, and give the URL that it prints in its log");
        }
    }

    /**
     * Returns the addresses of a standalone master and its standbys; none for other kinds.
     *
     * @throws InputException if one lacks its host or its port
     */
    private List<InetSocketAddress> addresses() {
        if (!url.startsWith(STANDALONE)) {
            return List.of();
        }
        return Stream.of(url.substring(STANDALONE.length()).split(",", -1))
                .map(this::address)
                .toList();
    }

    private InetSocketAddress address(String hostAndPort) {
        try {
            URI uri = new URI(STANDALONE + hostAndPort);
            return new InetSocketAddress(uri.getHost(), uri.getPort());
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    InputException invalid(Throwable cause) {
        return new InputException("--master must be " + FORMS + ", not " + url, cause);
    }
}
