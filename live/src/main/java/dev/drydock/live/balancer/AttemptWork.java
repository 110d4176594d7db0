package dev.drydock.live.balancer;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.WorkHeaders;

/** The work of each attempt of a request, in nanoseconds on a core of speed 1, if the request specifies it. */
final class AttemptWork {
    private static final AttemptWork UNSAID = new AttemptWork(new long[0]);

    private final long[] attempts;

    private AttemptWork(long[] attempts) {
        this.attempts = attempts;
    }

    /**
     * Reads the header of a request.
     *
     * @throws HttpException when it is not a list of whole numbers of at least 0
     */
    static AttemptWork of(Headers headers) throws HttpException {
        String text = headers.value(WorkHeaders.WORK);
        if (text == null) {
            return UNSAID;
        }
        try {
            String[] parts = text.split(",", -1);
            long[] attempts = new long[parts.length];
            boolean within = true;
            for (int i = 0; i < parts.length; i++) {
                attempts[i] = Long.parseLong(parts[i].strip());
                within &= attempts[i] >= 0;
            }
            if (within) {
                return new AttemptWork(attempts);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new HttpException(
                400,
                WorkHeaders.WORK
                        + " must be a whole number of at least 0, or one for each attempt with commas between");
    }

    /** Returns the work of an attempt, numbered from 0; 0 if the request does not specify it. */
    long at(int attempt) {
        return attempts.length == 0 ? 0 : attempts[Math.min(attempt, attempts.length - 1)];
    }

    /** Adds the work of an attempt to the headers for its server. Without it, the server draws a value. */
    void pass(int attempt, HeaderText to) {
        if (attempts.length > 0) {
            to.with(WorkHeaders.WORK, at(attempt));
        }
    }
}
