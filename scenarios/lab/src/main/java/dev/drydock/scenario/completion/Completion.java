package dev.drydock.scenario.completion;

import java.util.List;

/**
 * What can be written at a place of a file, the most useful first.
 *
 * @param from column of the first character that a proposal replaces, from 1
 * @param to column after the last one
 */
public record Completion(int from, int to, List<Proposal> proposals) {
    public Completion {
        proposals = List.copyOf(proposals);
    }
}
