package dev.drydock.player.homework;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Playable;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tries to reach a goal without understanding it: by copying from its task and its conditions, or by waiting. Hints are
 * left out, since they are meant to give something away.
 */
final class Giveaway {
    /** Each may be a simulation. */
    private static final int MOST_SETTINGS = 40;

    private static final int LONGEST_COMMAND = 4;
    private static final List<String> WAITING = List.of("deliver", "run 2s");
    private static final Pattern AMOUNT = Pattern.compile("(?<![\\w.,])[0-9]+(\\.[0-9]+)?( ?(%|m?s\\b)|/s)?");

    private final Chapter chapter;
    private final Playable play;
    private final List<String> given = new ArrayList<>();
    private int tries;

    private Giveaway(Chapter chapter, Playable play) {
        this.chapter = chapter;
        this.play = play;
    }

    /**
     * Returns a sentence with the commands, if such an attempt succeeds.
     *
     * @param play of the chapter, at its goal; it is used up
     */
    static Optional<String> of(Chapter chapter, Playable play) {
        Giveaway search = new Giveaway(chapter, play);
        if (chapter.isOfServices()) {
            search.copyValues();
        } else {
            search.copyCommands();
        }
        if (!search.attempt().isReached()) {
            return Optional.empty();
        }
        return Optional.of("line " + search.attempt().goal().line() + ": the goal is too easy, because "
                + (WAITING.containsAll(search.given) ? "just waiting reaches it" : "its text gives the answer away")
                + ": "
                + String.join(Spelling.SEPARATOR, search.given));
    }

    private Attempt attempt() {
        return play.attempt().orElseThrow();
    }

    /** Returns false if the command is refused, or the goal is reached already. */
    private boolean perform(String command) {
        if (attempt().isReached()) {
            return false;
        }
        try {
            play.performAt(play.lastFrame(), command);
            return given.add(command);
        } catch (InputException refused) {
            return false;
        }
    }

    /** Gives the commands that the task spells out, with all messages delivered after each, and then waits. */
    private void copyCommands() {
        List<String> words =
                List.of(attempt().goal().task().toLowerCase(Locale.ROOT).split("[\\s,.:;\"'`]+", -1));
        for (int from = 0; from < words.size(); from++) {
            for (int until = Math.min(words.size(), from + LONGEST_COMMAND); until > from + 1; until--) {
                List<String> command = words.subList(from, until);
                if (command.get(1).matches("n?[0-9].*")
                        && OwnPlay.hasRightLength(command)
                        && perform(String.join(" ", command))) {
                    perform("deliver");
                    break;
                }
            }
        }
        WAITING.forEach(this::perform);
    }

    /** Sets the controls to values that the text names, one or two for each condition. */
    private void copyValues() {
        String text = attempt().goal().task() + " " + String.join(" ", attempt().stages());
        List<String> options = Spelling.options(chapter);
        List<String> values = Stream.concat(
                        AMOUNT.matcher(text)
                                .results()
                                .map(MatchResult::group)
                                .map(each -> Spelling.label(each, options)),
                        options.stream()
                                .filter(option -> !AMOUNT.matcher(option).matches() && text.contains(option)))
                .distinct()
                .toList();
        List<String> settings = Spelling.controls(chapter).stream()
                .flatMap(name -> Stream.of("set " + name, "set left " + name, "set right " + name))
                .flatMap(start -> values.stream().map(value -> start + " " + value))
                .toList();
        boolean advanced = true;
        while (advanced && !attempt().isReached()) {
            int met = attempt().reachedAt().size();
            advanced = advances(settings, met, 1) || advances(settings, met, 2);
        }
    }

    /** Tries this number of settings together, and keeps them if more conditions are met than before. */
    private boolean advances(List<String> settings, int met, int depth) {
        for (int next = 0; next < settings.size() && tries < MOST_SETTINGS; next++) {
            if (perform(settings.get(next))) {
                tries++;
                if (attempt().reachedAt().size() > met
                        || (depth > 1 && advances(settings.subList(next + 1, settings.size()), met, depth - 1))) {
                    return true;
                }
                play.undo();
                given.removeLast();
            }
        }
        return false;
    }
}
