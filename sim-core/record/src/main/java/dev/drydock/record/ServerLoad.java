package dev.drydock.record;

/**
 * The load of one server of a service, from the end of the warm-up to the end of the load.
 *
 * @param server its name, such as {@code s3}
 * @param requests number of requests that it accepted
 * @param utilisation fraction of the time that its cores were busy, 0 to 1
 * @param inSystem mean number of requests at the server, waiting and in service; for a container, this and the
 *     utilisation cover only the time in which it was up
 */
public record ServerLoad(String service, String server, long requests, double utilisation, double inSystem) {}
