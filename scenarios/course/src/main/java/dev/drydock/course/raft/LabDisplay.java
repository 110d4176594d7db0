package dev.drydock.course.raft;

import dev.drydock.protocol.Display;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.StateView.Fact;
import dev.drydock.protocol.StateView.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Shows a student's servers and messages in the player, and to Raft's laws. */
final class LabDisplay implements Display<State, Packet> {
    /** Laws and searches ask for a view after every step, so the texts of small numbers are shared. */
    private static final String[] NUMBERS =
            IntStream.range(0, 1024).mapToObj(Integer::toString).toArray(String[]::new);

    @Override
    public String message(Packet packet) {
        return switch (packet.rpc()) {
            case RequestVote m -> "RequestVote term=" + m.term() + " last=" + place(m.lastLogIndex(), m.lastLogTerm());
            case RequestVoteReply m -> "RequestVoteReply term=" + m.term() + (m.voteGranted() ? " granted" : " denied");
            case AppendEntries m ->
                "AppendEntries term=" + m.term() + " prev=" + place(m.prevLogIndex(), m.prevLogTerm()) + " commit="
                        + m.leaderCommit() + " " + m.entries() + (packet.extra() ? " (added by the lab)" : "");
            case AppendEntriesReply m ->
                "AppendEntriesReply term=" + m.term()
                        + (m.success()
                                ? " match=" + Step.lastNew(m.request())
                                : " rejected prev=" + m.request().prevLogIndex());
        };
    }

    private static String place(int index, int term) {
        return term == 0 ? text(index) : index + " (term " + term + ")";
    }

    @Override
    public StateView view(State state, StateView.Window window) {
        Server server = state.server();
        List<Fact> facts = List.of(
                new Fact("term", text(server.currentTerm())),
                new Fact("role", Step.word(server.role())),
                new Fact("voted for", server.votedFor() == null ? "nobody" : "n" + server.votedFor()),
                new Fact("commit index", text(server.commitIndex())),
                new Fact("last applied", text(server.lastApplied())),
                new Fact("next index", byPeer(server, server.nextIndex())),
                new Fact("match index", byPeer(server, server.matchIndex())));
        List<StateView.Entry> entries = new ArrayList<>();
        for (long index = Math.max(1, window.from());
                index <= server.lastIndex() && index < window.from() + window.count();
                index++) {
            Entry entry = server.log().get((int) index - 1);
            Progress progress = index <= state.applied()
                    ? Progress.APPLIED
                    : index <= server.commitIndex() ? Progress.COMMITTED : Progress.ACCEPTED;
            String text = entry.command().isNone() ? "-" : entry.command().toString();
            entries.add(new StateView.Entry(index, text((int) index), text(entry.term()), text, progress, ""));
        }
        return new StateView(facts, 1, server.lastIndex(), entries);
    }

    private static String text(int number) {
        return number >= 0 && number < NUMBERS.length ? NUMBERS[number] : Integer.toString(number);
    }

    private static String byPeer(Server server, List<Integer> indices) {
        if (!server.leads()) {
            return "";
        }
        StringBuilder text = new StringBuilder(32);
        for (int peer : server.peers()) {
            text.append(text.isEmpty() ? "n" : " n").append(peer).append('=').append(text(indices.get(peer)));
        }
        return text.toString();
    }
}
