package dev.drydock.player.scene;

import dev.drydock.check.schedule.Ledger;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.Word;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.player.tape.Messages;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.UnknownOutcome;
import dev.drydock.protocol.workload.WorkloadResult;
import java.util.Optional;

/** Describes what clients ask for, and the answers that they get. */
public final class ClientText {
    private ClientText() {}

    /** Returns a request, such as {@code read x} or {@code write x=1}. */
    public static String request(ClientRequest request) {
        return RecordText.of(CommandText.request(request.command()));
    }

    /**
     * Returns the reply in a row of messages, such as {@code x is 1}.
     *
     * @param row whose content is a {@link ClientReply}
     */
    public static String reply(Messages messages, int row) {
        int asked = messages.requestOf(row);
        return reply(
                asked < 0 ? null : ((ClientRequest) messages.content(asked)).command(),
                ((ClientReply) messages.content(row)).reply());
    }

    /**
     * Returns a reply, such as {@code x is 1}, {@code x=1 is written} or {@code not the leader, try n2}.
     *
     * @param command that it answers; null if that is not known
     */
    public static String reply(Command command, Reply reply) {
        return switch (reply) {
            case Reply.Answered answered -> result(command, answered.result());
            case Reply.NotLeader other ->
                "not the leader"
                        + other.leader().map(leader -> ", try " + leader).orElse("");
            case Reply.Refused refused -> "refused, " + refused.reason();
        };
    }

    private static String result(Command command, Result result) {
        if (result instanceof WorkloadResult other) {
            return WorkloadText.result(command, other);
        }
        if (result instanceof KeyValueResult.Found found) {
            return found(command == null ? "the key" : command.touches(), found.value());
        }
        if (command != null && command.readOnly() && result instanceof Ledger.Count(int writes, String last)) {
            return found(command.touches(), Optional.of(last).filter(any -> writes > 0));
        }
        if (command instanceof KeyValueCommand.Cas cas && result instanceof KeyValueResult.Compared compared) {
            return swapped(cas, compared.swapped());
        }
        if (command instanceof KeyValueCommand.Cas cas
                && (result instanceof Ledger.Count || result instanceof Ledger.NotSwapped)) {
            return swapped(cas, result instanceof Ledger.Count);
        }
        return (command instanceof Word || command instanceof KeyValueCommand.Put)
                        && !(result instanceof UnknownOutcome)
                ? CommandText.of(command) + " is written"
                : RecordText.of(Transcript.of(result));
    }

    private static String found(String key, Optional<String> value) {
        return value.map(text -> name(key) + " is " + value(key, text))
                .orElse(key.equals(CommandText.ONLY_KEY) ? "there is no value" : key + " has no value");
    }

    private static String swapped(KeyValueCommand.Cas cas, boolean done) {
        return done
                ? name(cas.key()) + " is changed to " + value(cas.key(), cas.value())
                : name(cas.key()) + " is not " + value(cas.key(), cas.expected()) + ", and stays as it is";
    }

    private static String name(String key) {
        return key.equals(CommandText.ONLY_KEY) ? "the value" : key;
    }

    /** In a play, a value is a whole word, which begins with its key, such as {@code x=1} or {@code x:1}. */
    private static String value(String key, String text) {
        return text.startsWith(key + "=") || text.startsWith(key + ":")
                ? text.substring(key.length() + 1)
                : CommandText.value(text);
    }
}
