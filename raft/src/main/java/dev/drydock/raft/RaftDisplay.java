package dev.drydock.raft;

import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.StateView.Window;
import dev.drydock.protocol.text.CountText;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftMessage.InstallSnapshot;
import dev.drydock.raft.RaftMessage.InstallSnapshotReply;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.PreVoteReply;
import dev.drydock.raft.RaftMessage.ReadIndex;
import dev.drydock.raft.RaftMessage.ReadIndexReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.membership.Doubt;
import dev.drydock.raft.snapshot.SnapshotHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** How people see Raft's messages, journal records and states. {@link StateFacts} chooses the facts about a state. */
final class RaftDisplay implements Display<RaftState, RaftMessage> {

    @Override
    public String message(RaftMessage message) {
        return switch (message) {
            case RequestVote m ->
                "RequestVote" + term(m) + last(m.lastLogIndex(), m.lastLogTerm())
                        + (m.leadershipTransfer() ? " for the leader" : "");
            case RequestVoteReply m -> "RequestVoteReply" + term(m) + granted(m.voteGranted());
            case PreVote m -> "PreVote" + term(m) + last(m.lastLogIndex(), m.lastLogTerm());
            case PreVoteReply m -> "PreVoteReply" + term(m) + granted(m.voteGranted());
            case AppendEntries m ->
                "AppendEntries #" + m.sequence() + term(m) + " prev=" + place(m.prevLogIndex(), m.prevLogTerm())
                        + " commit=" + m.leaderCommit() + " " + text(m.entries());
            case AppendEntriesReply m ->
                "AppendEntriesReply #" + m.sequence() + term(m)
                        + (m.success()
                                ? " match=" + m.matchIndex()
                                : " rejected prev=" + m.prevLogIndex() + " conflict="
                                        + place(m.conflictIndex(), m.conflictTerm()))
                        + doubt(m.doubt());
            case TimeoutNow m -> "TimeoutNow" + term(m);
            case InstallSnapshot m ->
                "InstallSnapshot #" + m.sequence() + term(m) + " " + text(m.header()) + " bytes=" + m.offset() + "+"
                        + m.data().size() + (m.done() ? " done" : "");
            case InstallSnapshotReply m ->
                "InstallSnapshotReply #" + m.sequence() + term(m) + " snapshot=" + m.lastIncludedIndex()
                        + (m.installed() ? " installed" : " held=" + m.held()) + doubt(m.doubt());
            case ReadIndex m -> "ReadIndex" + term(m) + reads(m.reads().size());
            case ReadIndexReply m ->
                "ReadIndexReply" + term(m) + reads(m.reads().size()) + " readIndex=" + m.readIndex();
        };
    }

    private static String term(RaftMessage message) {
        return " term=" + message.term();
    }

    private static String last(long index, long term) {
        return " last=" + place(index, term);
    }

    /** Returns an index with the term of its entry; term 0 means that there is no entry. */
    private static String place(long index, long term) {
        return term == 0 ? Long.toString(index) : index + " (term " + term + ")";
    }

    private static String reads(int count) {
        return " of " + CountText.of(count, "read");
    }

    private static String granted(boolean granted) {
        return granted ? " granted" : " denied";
    }

    private static String doubt(Optional<Doubt> doubt) {
        if (doubt.isEmpty()) {
            return "";
        }
        return doubt.get().mark().isPresent()
                ? " in doubt " + doubt.get().mark().getAsLong()
                : " in doubt";
    }

    @Override
    public String record(JournalRecord record) {
        return switch ((RaftRecord) record) {
            case RaftRecord.TermAndVote saved ->
                "term=" + saved.currentTerm() + " vote="
                        + saved.votedFor().map(NodeId::toString).orElse("none");
            case RaftRecord.DoubtChanged saved ->
                saved.doubt().isPresent() ? doubt(saved.doubt()).substring(1) : "no doubt";
            case RaftRecord.SavedSnapshot saved -> text(saved.snapshot().header());
            case RaftRecord.AppendedEntries saved -> "after " + saved.prevIndex() + " " + text(saved.entries());
        };
    }

    private static String text(SnapshotHeader header) {
        return "snapshot " + place(header.lastIncludedIndex(), header.lastIncludedTerm()) + " of " + header.size()
                + " bytes";
    }

    private static String text(List<LogEntry> entries) {
        StringJoiner texts = new StringJoiner(", ", "[", "]");
        entries.forEach(entry -> texts.add(text(entry)));
        return texts.toString();
    }

    /** Returns an entry as its content and its term: {@code k0=a (term 2)}, {@code no-op (term 2)}. */
    static String text(LogEntry entry) {
        String content = switch (entry) {
            case LogEntry.NoOp noOp -> "no-op";
            case LogEntry.CommandEntry command -> content(entry);
            case LogEntry.ConfigurationEntry change -> "{" + content(entry) + "}";
        };
        return content + " (term " + entry.term() + ")";
    }

    private static String content(LogEntry entry) {
        return switch (entry) {
            case LogEntry.NoOp noOp -> "-";
            case LogEntry.CommandEntry command ->
                CommandText.brief(command.request().command());
            case LogEntry.ConfigurationEntry change -> Reasons.members(change.configuration());
        };
    }

    @Override
    public boolean isVolatile(String fact) {
        return fact.equals("role") || fact.equals("ignores candidates");
    }

    @Override
    public StateView view(RaftState state, Window window) {
        long first = state.log().baseIndex() + 1;
        long last = state.log().lastIndex();
        List<StateView.Entry> entries = new ArrayList<>();
        for (long index = Math.max(first, window.from());
                index <= last && index < window.from() + window.count();
                index++) {
            entries.add(entry(state, index));
        }
        return new StateView(StateFacts.of(state), first, last, entries);
    }

    private static StateView.Entry entry(RaftState state, long index) {
        LogEntry entry = state.log().get(index);
        StateView.Progress progress = index <= state.lastApplied()
                ? StateView.Progress.APPLIED
                : index <= state.commitIndex() ? StateView.Progress.COMMITTED : StateView.Progress.ACCEPTED;
        return new StateView.Entry(index, "" + index, "" + entry.term(), content(entry), progress, detail(entry));
    }

    private static String detail(LogEntry entry) {
        return switch (entry) {
            case LogEntry.NoOp noOp -> "no command";
            case LogEntry.CommandEntry command ->
                "from client " + command.request().id().session();
            case LogEntry.ConfigurationEntry change -> "a change of the members";
        };
    }

    /** {@inheritDoc} {@link InitialLog} explains them. */
    @Override
    public List<JournalRecord> journal(List<String> entries) {
        return journal(entries, List.of());
    }

    @Override
    public List<JournalRecord> journal(List<String> entries, List<JournalRecord> before) {
        return InitialLog.journal(entries, before);
    }
}
