package dev.drydock.protocol.balance;

/**
 * A server's load report, sent with an answer to a request or to a probe.
 *
 * @param requests number of requests at the server, waiting and in service, without the one that it answers
 * @param latencyNanos the expected latency of a request: the median of recent answers at about this number of requests
 * @param utilisation the fraction of its capacity that was recently busy, 0 to 1
 * @param perSecond recent rate of answers, per second
 * @param errorsPerSecond recent rate of answers that were errors, per second
 * @param waiting number of requests that wait for a core
 * @param serviceNanos recent mean time for which a request occupied a core; 0 if there was no answer
 */
public record Load(
        int requests,
        long latencyNanos,
        double utilisation,
        double perSecond,
        double errorsPerSecond,
        int waiting,
        double serviceNanos) {

    /** Creates the report of a server with one core, which serves one request at a time. */
    public Load(int requests, long latencyNanos, double utilisation, double perSecond, double errorsPerSecond) {
        this(
                requests,
                latencyNanos,
                utilisation,
                perSecond,
                errorsPerSecond,
                Math.max(0, requests - 1),
                perSecond == 0 ? 0 : 1e9 * utilisation / perSecond);
    }
}
