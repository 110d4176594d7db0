package dev.drydock.raft;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.RequestId;
import dev.drydock.raft.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads what a node has in its journal before its first start, for stories that begin in the middle.
 *
 * <pre>
 * log 1 1 4            three entries of these terms, without commands; the node has seen term 4
 * log 1 4:x=a term 7   the second entry writes a to x; the node has seen term 7, and not voted in it
 * term 7               no entries
 * </pre>
 */
final class InitialLog {
    /** Entries of the same term and index are from the same client, as in real logs. */
    private static final int CLIENTS_PER_TERM = 1_000;

    private InitialLog() {}

    /**
     * Returns the records that the words add to a journal.
     *
     * @param before the records that earlier words have added
     * @throws InputException if the words describe no journal, or contradict the earlier ones
     */
    static List<JournalRecord> journal(List<String> words, List<JournalRecord> before) {
        int end = words.indexOf("term");
        boolean log = !words.isEmpty() && words.get(0).equals("log");
        boolean complete = end < 0 ? words.size() > 1 : end == words.size() - 2 && end != 1;
        if (!complete || (!log && end != 0)) {
            throw new InputException(
                    "a Raft node can begin with the terms of its log entries, such as log 1 1 4, and with"
                            + " a term that it has seen, such as log 1 1 4 term 7 or term 7; not with '"
                            + String.join(" ", words)
                            + "'");
        }
        List<LogEntry> entries = log ? entries(words.subList(1, end < 0 ? words.size() : end)) : List.of();
        long lastTerm = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).term();
        if (log && before.stream().anyMatch(RaftRecord.AppendedEntries.class::isInstance)) {
            throw new InputException(
                    "a node's log must be given once, but this node has one already; list all its entries in one"
                            + " command");
        }
        long seen = termSeen(before);
        long term = end >= 0 ? term(words.get(end + 1)) : seen > 0 ? seen : lastTerm;
        requireOrder(lastTerm, term);
        requireOrder(seen, term);
        List<JournalRecord> journal = new ArrayList<>();
        journal.add(new RaftRecord.TermAndVote(term, Optional.empty()));
        if (log) {
            journal.add(new RaftRecord.AppendedEntries(0, entries));
        }
        return journal;
    }

    /** Returns the latest term in a journal; 0 if it has none. */
    private static long termSeen(List<JournalRecord> journal) {
        long term = 0;
        for (JournalRecord record : journal) {
            if (record instanceof RaftRecord.TermAndVote seen) {
                term = seen.currentTerm();
            }
        }
        return term;
    }

    private static List<LogEntry> entries(List<String> words) {
        List<LogEntry> entries = new ArrayList<>();
        long before = 0;
        for (String word : words) {
            int colon = word.indexOf(':');
            long term = term(colon < 0 ? word : word.substring(0, colon));
            requireOrder(before, term);
            entries.add(
                    colon < 0
                            ? new LogEntry.NoOp(term)
                            : new LogEntry.CommandEntry(
                                    term, write(word.substring(colon + 1), term, entries.size() + 1)));
            before = term;
        }
        return entries;
    }

    private static ClientRequest write(String text, long term, int index) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new InputException("an entry with a command must be like 4:x=a, not '" + term + ":" + text + "'");
        }
        RequestId id = new RequestId(CLIENTS_PER_TERM * term + index, 1);
        return new ClientRequest(id, new KeyValueCommand.Put(text.substring(0, equals), text.substring(equals + 1)));
    }

    private static long term(String word) {
        if (!word.matches("[1-9][0-9]{0,5}")) {
            throw new InputException("a term must be a whole number from 1 to 999999, not '" + word + "'");
        }
        return Long.parseLong(word);
    }

    private static void requireOrder(long before, long term) {
        if (term < before) {
            throw new InputException("terms must not decrease, but " + term + " follows " + before);
        }
    }
}
