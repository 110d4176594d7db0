package dev.drydock.player.own;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RaftLaws;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.keys.ProtocolOptions;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the words that follow the number in a {@code group} line: a protocol's options, {@code mistake=NAME} and {@code laws=raft}. */
public final class GroupOptions {
    private static final String MISTAKE = "mistake";
    private static final String LAWS = "laws";

    private GroupOptions() {}

    /**
     * Returns the protocol with these options, and with the mistake and the laws that the words choose.
     *
     * @throws InputException if a word is invalid, or a group of this size cannot run the protocol
     */
    public static <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> read(
            ProtocolProvider<S, M, O> provider, int members, List<String> words) {
        Optional<SeededMistake<S, M, O>> made = mistake(provider, words);
        try {
            O chosen = ProtocolOptions.read(
                    provider,
                    words.stream()
                            .filter(word -> !isMistake(provider, word) && !isLaws(provider, word))
                            .toList());
            provider.check(chosen, members);
            ProtocolProvider<S, M, O> judged = provider;
            for (String word : words) {
                judged = isLaws(provider, word) ? withLaws(provider, chosen, members, word) : judged;
            }
            return new ProtocolSpec<>(made.isPresent() ? made.get().in(judged) : judged, chosen);
        } catch (InputException wrong) {
            throw wrong;
        } catch (IllegalArgumentException wrong) {
            throw new InputException(wrong.getMessage(), wrong);
        }
    }

    private static <S, M extends Message, O extends Record> ProtocolProvider<S, M, O> withLaws(
            ProtocolProvider<S, M, O> provider, O options, int members, String word) {
        if (!word.equals(RaftLaws.OPTION)) {
            throw new InputException(
                    "the only invariants that can be added are Raft's; write " + RaftLaws.OPTION + ", not " + word);
        }
        RaftLaws.checkDisplay(provider, options, members);
        return RaftLaws.addedTo(provider);
    }

    /** Whether an option chooses a mistake. A protocol without mistakes may have an option of that name itself. */
    private static boolean isMistake(ProtocolProvider<?, ?, ?> provider, String option) {
        return isNamed(option, MISTAKE) && (!provider.mistakes().isEmpty() || !hasOption(provider, MISTAKE));
    }

    private static boolean isLaws(ProtocolProvider<?, ?, ?> provider, String option) {
        return isNamed(option, LAWS) && !hasOption(provider, LAWS);
    }

    private static boolean isNamed(String option, String name) {
        return option.equals(name) || option.startsWith(name + "=");
    }

    private static boolean hasOption(ProtocolProvider<?, ?, ?> provider, String name) {
        return Arrays.stream(provider.defaults().getClass().getRecordComponents())
                .anyMatch(component -> component.getName().equals(name));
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
