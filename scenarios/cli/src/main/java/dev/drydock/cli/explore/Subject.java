package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.Watchers;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.ShortStory;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.failure.StoryGroups;
import dev.drydock.scenario.failure.Telling;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is searched.
 *
 * @param options the words that chose the protocol's options
 */
record Subject<S, M extends Message, O extends Record>(
        ProtocolSpec<S, M, O> spec, List<String> options, List<Path> plugins, SearchBounds bounds) {
    private static final String INDENT = "    ";
    private static final int COLUMNS = 76;

    static <S, M extends Message, O extends Record> Subject<S, M, O> of(
            ProtocolProvider<S, M, O> provider, List<String> options, List<Path> plugins, SearchBounds bounds) {
        if (!provider.administrable() && bounds.get(Bound.CHANGES) + bounds.get(Bound.SPARES) > 0) {
            throw new InputException(provider.name() + " cannot change its members; leave out --changes and --spares");
        }
        return new Subject<>(GroupOptions.read(provider, bounds.get(Bound.MEMBERS), options), options, plugins, bounds);
    }

    String name() {
        return spec.provider().name();
    }

    /** The protocol with its options, as they were typed. */
    String words() {
        return (name() + " " + String.join(" ", options)).strip();
    }

    /** Returns what a failure does, such as {@code raft breaks Election Safety}. */
    String deed(Failure failure) {
        if (failure.isException()) {
            return (isThrownByLaw(failure) ? "a law of " : "") + name() + " throws " + failure.law();
        }
        return name() + (failure.law().equals(Exploration.PROGRESS) ? " gets stuck" : " breaks " + failure.law());
    }

    private boolean isThrownByLaw(Failure failure) {
        Group<S, M> group = new StoryGroups<>(spec).open(failure.members(), failure.spares());
        try {
            failure.events().forEach(event -> event.perform(group));
            return false;
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            return Stream.of(thrown.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(Watchers.class.getName()));
        }
    }

    /** Returns the script of a failure. Below each command is what it does, which the player leaves out. */
    List<String> script(Failure failure) {
        Deque<ShortStory.Step> steps = new ArrayDeque<>(
                Telling.of(failure, new StoryGroups<>(spec).open(failure.members(), failure.spares())));
        List<String> lines = new ArrayList<>();
        for (String line : failure.script(name(), options)) {
            lines.add(line);
            if (!steps.isEmpty() && line.equals("$ " + steps.peek().command())) {
                String text = Visible.of(steps.remove().text());
                (INDENT + TextStyle.wrap(text, COLUMNS, INDENT)).lines().forEach(lines::add);
            }
        }
        return lines;
    }

    String playCommand(String file) {
        return command(Stream.of("play", file));
    }

    String randomCommand() {
        int members = bounds.get(Bound.MEMBERS);
        List<String> words = new ArrayList<>(List.of("explore", name()));
        words.addAll(options);
        if (members != spec.provider().searchBounds().get(Bound.MEMBERS)) {
            words.addAll(List.of("--members", "" + members));
        }
        words.add("--random");
        return command(words.stream());
    }

    private String command(Stream<String> words) {
        return Stream.concat(words, plugins.stream().flatMap(jar -> Stream.of("--plugin", jar.toString())))
                .map(CommandLineText::quoted)
                .collect(Collectors.joining(" ", "drydock ", ""));
    }
}
