package dev.drydock.live.conduct;

import java.util.List;

/** Lets a Prometheus find the processes of a run. */
@FunctionalInterface
public interface Scraper {
    /**
     * Receives the processes just before they start.
     *
     * @param token reads their metrics and nothing else
     */
    void watch(List<Member> members, String token);
}
