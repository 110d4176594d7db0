package dev.drydock.live.transport;

/**
 * How long a transport waits for its peers, in milliseconds.
 *
 * @param connectMillis for a connection to a peer to open
 * @param dialMillis for each answer in the handshake of an outgoing connection
 * @param acceptMillis for the whole handshake of an incoming connection
 * @param listenMillis for a sign of life on an outgoing connection; after several such waits another one is tried
 * @param silentMillis for a frame on an incoming connection, which is closed otherwise
 * @param supersededMillis likewise, once a newer connection of the same peer has replaced it
 */
record TimeLimits(
        int connectMillis, int dialMillis, int acceptMillis, int listenMillis, int silentMillis, int supersededMillis) {
    static final TimeLimits DEFAULT = new TimeLimits(500, 1_000, 2_000, 250, 3_000, 1_000);
}
