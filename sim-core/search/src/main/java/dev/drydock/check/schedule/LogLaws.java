package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The laws of a replicated log, each for one part of the state at a time. They know the place of every write, so they find
 * a fault before any read shows it. While they hold, the log's order is an order of the history.
 *
 * <ul>
 *   <li>All nodes apply the writes of a part in the same order.
 *   <li>A write takes effect only once, however often its client repeats it.
 *   <li>A read sees every write that was acknowledged, or seen by a read, before it was requested.
 *   <li>A write takes effect after every write that was acknowledged before it was requested.
 * </ul>
 */
final class LogLaws {
    static final String ONE_ORDER = "One Order";
    static final String EXACTLY_ONCE = "Exactly Once";

    private final Map<String, List<String>> order = new TreeMap<>();
    private final Map<String, Integer> acknowledged = new TreeMap<>();
    private final Map<RequestId, Integer> owed = new TreeMap<>(ClientLaws.BY_ID);

    /** For each part, the most writes that a read has seen; and for each request, that number when it was first sent. */
    private final Map<String, Integer> read = new TreeMap<>();

    private final Map<RequestId, Integer> readBefore = new TreeMap<>(ClientLaws.BY_ID);

    /** By the text of a write, the requests that asked for it. Several clients may write the same. */
    private final Map<String, List<ClientRequest>> writers = new TreeMap<>();

    private final transient BiConsumer<String, String> violations;

    LogLaws(BiConsumer<String, String> violations) {
        this.violations = violations;
    }

    /** Records a client's request, which may be a repeated one. */
    void asked(ClientRequest request) {
        owed.putIfAbsent(
                request.id(), acknowledged.getOrDefault(request.command().touches(), 0));
        readBefore.putIfAbsent(request.id(), read.getOrDefault(request.command().touches(), 0));
        List<ClientRequest> same = writers(request);
        if (!same.contains(request)) {
            same.add(request);
        }
    }

    /** Records a request that a node is about to apply. One from a prepared journal was never asked for, but counts. */
    @SuppressWarnings("ReferenceEquality") // A repetition has the very command of the first request, whatever its ID.
    void applying(ClientRequest request) {
        List<ClientRequest> same = writers(request);
        if (same.stream().noneMatch(known -> known.equals(request) || known.command() == request.command())) {
            same.add(request);
        }
    }

    private List<ClientRequest> writers(ClientRequest request) {
        return request.command().readOnly()
                ? new ArrayList<>()
                : writers.computeIfAbsent(RealCommands.value(request.command()), any -> new ArrayList<>());
    }

    /** Checks the writes of a part in a node's state machine. Those before an index have been checked already. */
    void applied(NodeId node, String part, List<String> held, int from) {
        List<String> common = order.computeIfAbsent(part, any -> new ArrayList<>());
        for (int place = from; place < held.size(); place++) {
            if (place == common.size()) {
                common.add(held.get(place));
                checkOnce(node, held.get(place), common);
            } else if (!common.get(place).equals(held.get(place))) {
                violations.accept(
                        ONE_ORDER,
                        node + " applied " + held.get(place) + " as number " + (place + 1)
                                + (part.equals(Word.read().part()) ? "" : " of " + part) + ", where "
                                + common.get(place)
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
            violations.accept(
                    EXACTLY_ONCE,
                    node + " applied " + write + " " + times + " times, but only " + CountText.of(asked, "request")
                            + " asked for it");
        }
    }

    /** Whether a node has applied a write, which no other request asked for. */
    boolean tookEffect(ClientRequest write) {
        return writers(write).size() == 1
                && order.getOrDefault(write.command().touches(), List.of())
                        .contains(RealCommands.value(write.command()));
    }

    /**
     * Checks the answer to a read, or to a compare-and-set that failed, which has seen this number of writes.
     *
     * @param client its number in sentences
     */
    void saw(ClientRequest request, int client, int writes) {
        int before = owed.getOrDefault(request.id(), 0);
        int seen = readBefore.getOrDefault(request.id(), 0);
        if (writes < Math.max(before, seen)) {
            violations.accept(
                    (request.command().readOnly() ? ClientLaws.READS : ClientLaws.WRITES),
                    (request.command() instanceof KeyValueCommand command
                            ? missed(command, client, writes, before, seen)
                            : counted(writes, before, seen)));
        }
        read.merge(request.command().touches(), writes, Math::max);
    }

    private String missed(KeyValueCommand command, int client, int writes, int before, int seen) {
        List<String> all = order.getOrDefault(command.key(), List.of());
        int needed = writes < before ? before : seen;
        if (needed > all.size()) {
            return counted(writes, before, seen);
        }
        return "client " + client + "'s "
                + (command.readOnly()
                        ? "read" + (command.key().equals(CommandText.ONLY_KEY) ? "" : " of " + command.key())
                        : "compare-and-set")
                + " saw " + (writes == 0 ? "nothing" : CommandText.value(all.get(writes - 1))) + ", but the write of "
                + CommandText.value(all.get(needed - 1)) + " had been " + (writes < before ? "acknowledged" : "read")
                + " before it began";
    }

    /** Users' transcripts of {@link Word}s have this sentence, and tests compare them. */
    private static String counted(int writes, int before, int seen) {
        return "a read saw " + writes + " commands, but "
                + (writes < before ? before + " had been acknowledged before" : "an earlier read had seen " + seen);
    }

    /** Checks the answer to a request that took effect as this write of its part, counted from 1. */
    void acknowledged(ClientRequest request, int position) {
        int before = owed.getOrDefault(request.id(), 0);
        if (position <= before) {
            violations.accept(
                    ClientLaws.WRITES,
                    Transcript.of(request.command()) + " took effect as number " + position + ", but " + before
                            + " had been acknowledged before");
        }
        acknowledged.merge(request.command().touches(), position, Math::max);
    }
}
