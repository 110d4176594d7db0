package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.UnknownOutcome;
import java.util.Locale;

/** The text forms, in transcripts, of values that all protocols share: short enough to compare by eye. */
public final class Transcript {
    private Transcript() {}

    /** Returns the text of a command; see {@link CommandText}. */
    public static String of(Command command) {
        return CommandText.of(command);
    }

    /** For example {@code write 3.1}: the kind of request, its session, and its number in the session. */
    public static String of(RequestId id) {
        return (id.sequence() < 0 ? "read " : "write ") + id.session() + "." + Math.abs(id.sequence());
    }

    /** Returns the text of an answer. */
    public static String of(Reply reply) {
        return switch (reply) {
            case Reply.Answered(Result result) ->
                result instanceof KeyValueResult || result instanceof UnknownOutcome ? of(result) : "done";
            case Reply.NotLeader notLeader ->
                "not leader"
                        + notLeader.leader().map(leader -> ", try " + leader).orElse("");
            case Reply.Refused refused -> "refused, " + refused.reason();
        };
    }

    /** Returns the text of a state machine's result: {@code done}, or what a read has found. */
    public static String of(Result result) {
        return switch (result) {
            case KeyValueResult.Stored stored -> "done";
            case Administration.Done done -> "done";
            case UnknownOutcome unknown -> "outcome unknown, " + unknown.reason();
            case KeyValueResult.Compared compared -> compared.swapped() ? "done" : "not swapped";
            case KeyValueResult.Found found -> found.value().orElse("nothing");
            case Ledger.NotSwapped other -> "not swapped";
            case Ledger.Count count -> count.text();
            default -> result.toString();
        };
    }

    /** Returns the text of a node's note. */
    public static String of(Note note) {
        return switch (note) {
            case Note.RoleChanged changed -> "is " + word(changed.role().name()) + " in term " + changed.term();
            case Note.LeaderKnown known -> "follows " + known.leader() + " in term " + known.term();
            case Note.MembersChanged changed -> "knows the members " + changed.members();
            case Note.Remark remark -> remark.text();
        };
    }

    /** For example {@code check-quorum}. */
    public static String of(TimerName timer) {
        return word(timer.name());
    }

    /** Returns a constant's name in lower case, with hyphens: {@code PRE_CANDIDATE} becomes {@code pre-candidate}. */
    public static String word(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
