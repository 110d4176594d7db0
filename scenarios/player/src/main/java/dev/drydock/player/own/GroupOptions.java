package dev.drydock.player.own;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.keys.ProtocolOptions;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the words that follow the number in a {@code group} line: a protocol's options, and {@code mistake=NAME}. */
public final class GroupOptions {
    private static final String MISTAKE = "mistake";

    private GroupOptions() {}

    /**
     * Returns the protocol with these options, and with the mistake if the words choose one.
     *
     * @throws InputException if a word is invalid, or a group of this size cannot run the protocol
     */
    public static <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> read(
            ProtocolProvider<S, M, O> provider, int members, List<String> words) {
        Optional<SeededMistake<S, M, O>> made = mistake(provider, words);
        try {
            O chosen = ProtocolOptions.read(
                    provider,
                    words.stream().filter(word -> !isMistake(provider, word)).toList());
            provider.check(chosen, members);
            return new ProtocolSpec<>(made.map(each -> each.in(provider)).orElse(provider), chosen);
        } catch (InputException wrong) {
            throw wrong;
        } catch (IllegalArgumentException wrong) {
            throw new InputException(wrong.getMessage(), wrong);
        }
    }

    /** Whether an option chooses a mistake. A protocol without mistakes may have an option of that name itself. */
    private static boolean isMistake(ProtocolProvider<?, ?, ?> provider, String option) {
        return (option.equals(MISTAKE) || option.startsWith(MISTAKE + "="))
                && (!provider.mistakes().isEmpty()
                        || Arrays.stream(provider.defaults().getClass().getRecordComponents())
                                .noneMatch(component -> component.getName().equals(MISTAKE)));
    }

    /**
     * Returns the mistake that the words choose; empty if they choose none.
     *
     * @throws InputException if the protocol does not have it, or there are several
     */
    public static <S, M extends Message, O extends Record> Optional<SeededMistake<S, M, O>> mistake(
            ProtocolProvider<S, M, O> provider, List<String> words) {
        List<String> given =
                words.stream().filter(word -> isMistake(provider, word)).toList();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        if (given.size() > 1) {
            throw new InputException("a group can make only one mistake, not " + given.size() + "; keep one of "
                    + String.join(", ", given));
        }
        List<SeededMistake<S, M, O>> known = provider.mistakes();
        if (known.isEmpty()) {
            throw new InputException(
                    provider.name() + " has no mistakes to choose from; leave out " + given.getFirst());
        }
        List<String> names = known.stream().map(SeededMistake::name).toList();
        String name = given.getFirst().replaceFirst(MISTAKE + "=?", "");
        if (name.isEmpty()) {
            throw new InputException("mistake= must be followed by a name: " + Nearest.oneOf(names));
        }
        if (!names.contains(name)) {
            throw new InputException(provider.name() + " has no mistake '" + name + "'" + Nearest.hint(name, names));
        }
        return Optional.of(known.get(names.indexOf(name)));
    }
}
