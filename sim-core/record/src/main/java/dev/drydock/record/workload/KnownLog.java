package dev.drydock.record.workload;

import dev.drydock.protocol.workload.WorkloadResult;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the answers so far say about the log of one key. Offsets may be sparse, so a gap in a poll is wrong only once a
 * message is known to be in it, which may be much later. Each message therefore keeps the widest gap that was seen below it.
 */
final class KnownLog {
    /** A message whose offset is known. */
    final class Slot {
        /** The first send or poll that showed it. */
        final WorkloadOperation witness;

        private final long offset;
        private final long message;

        /** The poll {@link #gapPoll} found nothing from this offset up to the message. */
        private long gapFrom;

        private WorkloadOperation gapPoll;
        private boolean inFinalPoll;

        private Slot(long offset, long message, WorkloadOperation witness) {
            this.offset = offset;
            this.message = message;
            this.witness = witness;
            this.gapFrom = offset;
        }

        /** Says how it is known, as in {@code n1 acknowledged it to client 3 (1.200 s)}. */
        String proof() {
            return shown(witness, "it");
        }

        @Override
        public String toString() {
            return at(message, offset);
        }
    }

    /** An offset that was listed as committed, when clients had committed only up to a lower one. */
    private record Listing(long offset, long committed, WorkloadOperation operation) {}

    private static final long NONE = Long.MIN_VALUE;

    private final String key;
    private final WorkloadCheck check;
    private final TreeMap<Long, Slot> byOffset = new TreeMap<>();

    /** Every message that a client has begun to send; its slot is null until its offset is known. */
    private final Map<Long, Slot> byMessage = new HashMap<>();

    /** For each message that was acknowledged or polled, whether a final poll returned it. */
    private final Map<Long, Boolean> kept = new LinkedHashMap<>();

    private final Map<Long, WorkloadOperation> refusals = new HashMap<>();
    private final Map<Integer, Slot> lastOfClient = new HashMap<>();
    private final Map<Integer, WorkloadOperation> lastSendOfClient = new HashMap<>();

    /** For each value that {@link #committed} has had, the highest listing above it. */
    private final TreeMap<Long, Listing> listings = new TreeMap<>();

    /** The highest offset that a client has begun to commit. */
    private long committed = NONE;

    KnownLog(String key, WorkloadCheck check) {
        this.key = key;
        this.check = check;
    }

    void sending(long message) {
        byMessage.put(message, null);
    }

    void committing(long offset) {
        committed = Math.max(committed, offset);
    }

    void refused(long message, WorkloadOperation send) {
        refusals.put(message, send);
        if (byMessage.get(message) != null) {
            wasRefused(byMessage.get(message), send);
        }
    }

    void acknowledged(long offset, long message, WorkloadOperation send) {
        if (offset < 0) {
            check.wrong(
                    "negative offset", send, shown(send, at(message, offset)) + ", but polls begin at offset 0", send);
        }
        Slot slot = place(offset, message, send);
        Slot before = lastOfClient.put(send.process(), slot);
        WorkloadOperation earlier = lastSendOfClient.put(send.process(), send);
        if (before != null && before.offset > offset) {
            check.wrong(
                    "sends out of order",
                    send,
                    shown(send, at(message, offset)) + ", but that client's earlier message "
                            + before.message + " had got the higher offset " + before.offset + " from "
                            + earlier.node(),
                    earlier,
                    send);
        }
    }

    void polled(long from, List<WorkloadResult.Entry> entries, WorkloadOperation poll) {
        for (int i = 0; i < entries.size(); i++) {
            long offset = entries.get(i).offset();
            long before = i == 0 ? from : entries.get(i - 1).offset();
            if (i == 0 ? offset < from : offset <= before) {
                Slot known = byOffset.get(offset);
                check.wrong(
                        "poll out of order",
                        poll,
                        shown(poll, "offset " + offset + " of key " + key)
                                + (i == 0 ? ", but the poll began at offset " : " right after offset ")
                                + before,
                        known == null ? poll : known.witness,
                        poll);
                return;
            }
        }
        long next = from;
        for (WorkloadResult.Entry entry : entries) {
            Slot slot = place(entry.offset(), entry.message(), poll);
            slot.inFinalPoll |= poll.last();
            if (next < slot.gapFrom) {
                slot.gapFrom = next;
                slot.gapPoll = poll;
                Slot inGap = byOffset.ceilingEntry(next).getValue();
                if (inGap != slot) {
                    skipped(inGap, slot);
                }
            }
            next = entry.offset() + 1;
        }
    }

    /** A listed offset may be old, or one more than was committed. It must not make a new consumer pass over a message. */
    void listed(long offset, WorkloadOperation list) {
        Listing highest = listings.get(committed);
        if (offset > committed && (highest == null || highest.offset() < offset)) {
            Listing listing = new Listing(offset, committed, list);
            listings.put(committed, listing);
            Map.Entry<Long, Slot> next = byOffset.higherEntry(committed);
            if (next != null && next.getKey() < offset) {
                passedOver(next.getValue(), listing);
            }
        }
    }

    /** Returns the slot at an offset, after comparing it with all that is known. */
    private Slot place(long offset, long message, WorkloadOperation by) {
        kept.merge(message, by.last(), Boolean::logicalOr);
        Slot slot = byMessage.get(message);
        if (slot != null && slot.offset == offset) {
            return slot;
        }
        Slot there = byOffset.get(offset);
        if (!byMessage.containsKey(message)) {
            check.wrong(
                    "invented message",
                    by,
                    shown(by, at(message, offset)) + ", but no client had sent it to that key",
                    there == null ? by : there.witness,
                    by);
        } else if (there != null) {
            check.wrong(
                    "two messages at one offset",
                    by,
                    shown(by, at(message, offset)) + ", but "
                            + shown(there.witness, "message " + there.message + " at that offset"),
                    there.witness,
                    by);
        } else if (slot != null) {
            check.wrong(
                    "message at two offsets",
                    by,
                    shown(by, at(message, offset)) + ", but " + shown(slot.witness, "it at offset " + slot.offset),
                    slot.witness,
                    by);
        }
        return there == null ? add(new Slot(offset, message, by)) : there;
    }

    private Slot add(Slot slot) {
        byOffset.put(slot.offset, slot);
        byMessage.put(slot.message, slot);
        if (refusals.containsKey(slot.message)) {
            wasRefused(slot, refusals.get(slot.message));
        }
        Map.Entry<Long, Slot> above = byOffset.higherEntry(slot.offset);
        if (above != null && above.getValue().gapFrom <= slot.offset) {
            skipped(slot, above.getValue());
        }
        // A listing that reaches beyond this message was wrong if clients had committed only offsets below it.
        Map.Entry<Long, Listing> listing = listings.lowerEntry(slot.offset);
        if (listing != null && listing.getValue().offset() > slot.offset) {
            passedOver(slot, listing.getValue());
        }
        return slot;
    }

    private void wasRefused(Slot slot, WorkloadOperation send) {
        check.wrong(
                "refused message",
                slot.witness,
                shown(slot.witness, slot.toString()) + ", but " + send.node() + " answered its send by " + send.client()
                        + " with a definite error",
                send,
                slot.witness);
    }

    private void skipped(Slot missed, Slot above) {
        WorkloadOperation poll = above.gapPoll;
        check.wrong(
                "skipped message",
                poll,
                poll.node() + " left out offset " + missed.offset + " of key " + key
                        + " and returned offset " + above.offset + inPoll(poll) + ", but "
                        + shown(missed.witness, "message " + missed.message + " at offset " + missed.offset),
                missed.witness,
                above.witness,
                poll);
    }

    private void passedOver(Slot missed, Listing listing) {
        WorkloadOperation list = listing.operation();
        check.wrong(
                WorkloadCheck.COMMITTED_TOO_FAR,
                list,
                list.node() + " told " + list.client() + " that key " + key
                        + " is committed up to offset " + listing.offset() + ", but clients had committed "
                        + (listing.committed() == NONE ? "nothing" : "only up to offset " + listing.committed())
                        + ", so a new consumer would miss message " + missed.message + " at offset " + missed.offset,
                missed.witness,
                list);
    }

    private String at(long message, long offset) {
        return "message " + message + " at offset " + offset + " of key " + key;
    }

    /** Says that a send or a poll showed something to its client. */
    private static String shown(WorkloadOperation by, String what) {
        return by.command().readOnly()
                ? by.node() + " returned " + what + inPoll(by)
                : by.node() + " acknowledged " + what + " to " + by.client();
    }

    private static String inPoll(WorkloadOperation poll) {
        return (poll.last() ? " in a final poll of " : " in a poll of ") + poll.client();
    }

    /** Returns the number of messages with a known offset. */
    int size() {
        return byOffset.size();
    }

    /** Returns the messages that no final poll has returned. */
    Stream<Slot> lost() {
        return byOffset.values().stream().filter(slot -> !slot.inFinalPoll);
    }

    /** Counts the lost messages, including those whose offset another has taken. */
    long countLost() {
        return kept.values().stream().filter(isKept -> !isKept).count();
    }
}
