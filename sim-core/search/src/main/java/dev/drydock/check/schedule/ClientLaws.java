package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks what clients rely on with every protocol. There are four laws, each for one part of the state at a time:
 *
 * <ul>
 *   <li>One Order: all nodes apply the writes of a part in the same order.
 *   <li>Exactly Once: a write takes effect only once, however often its client repeats it.
 *   <li>Linearizable Reads: a read sees every write that was acknowledged, or seen by a read, before it was requested.
 *   <li>Linearizable Writes: a write takes effect after every write that was acknowledged before it was requested.
 * </ul>
 */
public final class ClientLaws {
    private final Map<String, List<String>> order = new TreeMap<>();
    private final Map<String, Integer> acknowledged = new TreeMap<>();
    private final Map<RequestId, Integer> owed =
            new TreeMap<>(Comparator.comparingLong(RequestId::session).thenComparingLong(RequestId::sequence));

    /** For each part, the most writes that a read has seen; and for each request, that number when it was first sent. */
    private final Map<String, Integer> read = new TreeMap<>();

    private final Map<RequestId, Integer> readBefore =
            new TreeMap<>(Comparator.comparingLong(RequestId::session).thenComparingLong(RequestId::sequence));
    private final TreeSet<RequestId> acknowledgedWrites =
            new TreeSet<>(Comparator.comparingLong(RequestId::session).thenComparingLong(RequestId::sequence));

    /** By the text of a write, the requests that asked for it. Several clients may write the same. */
    private final Map<String, List<ClientRequest>> writers = new TreeMap<>();

    private final transient Consumer<String> violations;
    private transient int answeredReads;

    /** Starts to watch a run, and reports each violation as a law and a sentence. */
    public ClientLaws(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Number of acknowledged writes. */
    int acknowledgedWrites() {
        return acknowledgedWrites.size();
    }

    /** Number of answers to reads. */
    int answeredReads() {
        return answeredReads;
    }

    /** Whether a write of this client, or of one with a higher number, has been acknowledged. */
    boolean hasAcknowledged(long firstClient) {
        return !acknowledgedWrites.isEmpty() && acknowledgedWrites.last().session() >= firstClient;
    }

    /** Records a client's request, which may be a repeated one. */
    public void asked(ClientRequest request) {
        if (!(request.command() instanceof Administration)) {
            owed.putIfAbsent(
                    request.id(), acknowledged.getOrDefault(request.command().touches(), 0));
            readBefore.putIfAbsent(
                    request.id(), read.getOrDefault(request.command().touches(), 0));
        }
        List<ClientRequest> same = writers(request);
        if (!same.contains(request)) {
            same.add(request);
        }
    }

    /** Records a request that a node is about to apply. One from a prepared journal was never asked for, but counts. */
    @SuppressWarnings("ReferenceEquality") // A repetition has the very command of the first request, whatever its ID.
    public void applying(ClientRequest request) {
        List<ClientRequest> same = writers(request);
        if (same.stream().noneMatch(known -> known.equals(request) || known.command() == request.command())) {
            same.add(request);
        }
    }

    private List<ClientRequest> writers(ClientRequest request) {
        return request.command().readOnly()
                ? new ArrayList<>()
                : writers.computeIfAbsent(request.command().toString(), any -> new ArrayList<>());
    }

    /** Checks the writes of a part in a node's state machine. Those before an index have been checked already. */
    public void applied(NodeId node, String part, List<String> held, int from) {
        List<String> common = order.computeIfAbsent(part, any -> new ArrayList<>());
        for (int place = from; place < held.size(); place++) {
            if (place == common.size()) {
                common.add(held.get(place));
                checkOnce(node, held.get(place), common);
            } else if (!common.get(place).equals(held.get(place))) {
                violations.accept("One Order: " + node + " applied " + held.get(place) + " as number " + (place + 1)
                        + (part.equals(Word.read().part()) ? "" : " of " + part) + ", where " + common.get(place)
                        + " had been applied");
                return;
            }
        }
    }

    private void checkOnce(NodeId node, String write, List<String> common) {
        int asked = writers.getOrDefault(write, List.of()).size();
        int times = 0;
        for (String each : common) {
            times += each.equals(write) ? 1 : 0;
        }
        // The requests behind a prepared snapshot are unknown.
        if (asked > 0 && times > asked) {
            violations.accept("Exactly Once: " + node + " applied " + write + " " + times + " times, but only "
                    + CountText.of(asked, "request") + " asked for it");
        }
    }

    /** Checks an answer: the client's request took effect as this write of its part, counted from 1. */
    public void answered(ClientRequest request, int position) {
        int before = owed.getOrDefault(request.id(), 0);
        if (request.command().readOnly()) {
            answeredReads++;
            if (position < before) {
                violations.accept("Linearizable Reads: a read saw " + position + " commands, but " + before
                        + " had been acknowledged before");
            } else if (position < readBefore.getOrDefault(request.id(), 0)) {
                violations.accept("Linearizable Reads: a read saw " + position
                        + " commands, but an earlier read had seen " + readBefore.get(request.id()));
            }
            read.merge(request.command().touches(), position, Math::max);
            return;
        }
        acknowledgedWrites.add(request.id());
        if (position <= before) {
            violations.accept("Linearizable Writes: " + request.command() + " took effect as number " + position
                    + ", but " + before + " had been acknowledged before");
        }
        acknowledged.merge(request.command().touches(), position, Math::max);
    }
}
