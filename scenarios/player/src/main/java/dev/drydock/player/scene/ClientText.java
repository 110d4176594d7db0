package dev.drydock.player.scene;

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

/** Describes what clients ask for, and the answers that they get. */
public final class ClientText {
    private ClientText() {}

    /** Returns a request, such as {@code read x} or {@code write x=1}. */
    public static String request(ClientRequest request) {
        return CommandText.request(request.command());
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
        if (result instanceof KeyValueResult.Found found) {
            String key = command == null ? "the key" : command.touches();
            return key
                    + found.value()
                            .map(value -> " is " + CommandText.value(value))
                            .orElse(" has no value");
        }
        if (command instanceof KeyValueCommand.Cas cas && result instanceof KeyValueResult.Compared compared) {
            return compared.swapped()
                    ? cas.key() + " is changed to " + CommandText.value(cas.value())
                    : cas.key() + " is not " + CommandText.value(cas.expected()) + ", and stays as it is";
        }
        if (command instanceof Word word && word.readOnly()) {
            return found(word, Transcript.of(result));
        }
        return command instanceof Word || command instanceof KeyValueCommand.Put
                ? CommandText.of(command) + " is written"
                : Transcript.of(result);
    }

    /** In a play, a read finds the last word that was written to its part, such as {@code x=1} or {@code x:1}. */
    private static String found(Word read, String last) {
        String part = read.part();
        if (last.startsWith(part + "=") || last.startsWith(part + ":")) {
            return part + " is " + last.substring(part.length() + 1);
        }
        if (!last.equals("nothing")) {
            return "the value is " + last;
        }
        return read.equals(Word.read()) ? "there is no value" : part + " has no value";
    }
}
