package dev.drydock.player.own;

import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.StateMachine;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the nodes of a play replicate, and how scripts write and read it. */
enum Replicated {
    /**
     * All words that were written, in order, so that answers can be checked against the laws of clients. What a word has
     * before a colon or an equals sign is the part of the state that it touches.
     */
    WORDS("") {
        @Override
        Optional<StateMachine> machine() {
            return Optional.empty();
        }

        @Override
        Command write(String text) {
            int equals = text.indexOf('=');
            return equals > 0 && text.indexOf(':') < 0
                    ? new Word(text.substring(0, equals), text, false)
                    : Word.write(text);
        }

        @Override
        Command read(Optional<String> part) {
            return part.map(Word::read).orElseGet(Word::read);
        }
    },

    /** The store of simulated trials. */
    KEYS_AND_VALUES("k0=") {
        @Override
        Optional<StateMachine> machine() {
            return Optional.of(new KeyValueStore());
        }

        @Override
        Command write(String text) {
            Matcher swap = SWAP.matcher(text);
            if (swap.matches()) {
                return new KeyValueCommand.Cas(swap.group(1), swap.group(2), swap.group(3));
            }
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new InputException("in a play that continues a trial, a write must be a key and a value, such as"
                        + " k0=a; or k0:a>b, which replaces a with b; not '" + text + "'");
            }
            return new KeyValueCommand.Put(text.substring(0, equals), text.substring(equals + 1));
        }

        @Override
        Command read(Optional<String> part) {
            return new KeyValueCommand.Get(part.orElseThrow(() -> new InputException(
                    "in a play that continues a trial, a read must name a key, such as read n1 k0")));
        }
    };

    private static final Pattern SWAP = Pattern.compile("([^:=>]+):([^:=>]*)>([^:=>]*)");

    /** What comes before the value of a proposed write. */
    final String beforeValue;

    Replicated(String beforeValue) {
        this.beforeValue = beforeValue;
    }

    /** See {@link dev.drydock.check.schedule.Words#machine}. */
    abstract Optional<StateMachine> machine();

    abstract Command write(String text);

    abstract Command read(Optional<String> part);
}
