package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.protocol.RaftLaws;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Tells how a check has failed, and saves the script.
 *
 * @param size of the groups in which it has failed; the script may have fewer nodes
 */
record FailureText(Subject<?, ?, ?> subject, int size) {
    private static final int MAX_OPTIONS_IN_NAME = 60;

    /** What went wrong, and then how to see it. */
    record Told(String gist, String rest) {}

    /** Tells of a broken law, an exception, or a step that breaks a rule of the contract. */
    Told of(Reduction reduction) {
        Failure failure = reduction.failure();
        boolean isRule = failure.law().equals(BrokenPromise.class.getSimpleName());
        boolean isAdded = subject.addedLaws().contains(failure.law());
        String sentence = isRule ? failure.how() : failure.violation();
        List<String> options = options(isAdded);
        List<String> script = new ArrayList<>();
        if (isRule) {
            script.addAll(
                    Failure.script(title(), name(), options, failure.members(), failure.spares(), failure.events()));
            script.add("# Only the contract checks this rule; the last step breaks it.");
        } else {
            script.addAll(failure.script(name(), options));
        }
        script.add("# " + reduction.claim());
        List<String> lines = new ArrayList<>(List.of("in a group of " + size + ": " + sentence));
        Advice.of(failure, subject.given().administrable()).ifPresent(lines::add);
        if (isAdded) {
            lines.add("This is one of Raft's invariants. If the protocol is no Raft, call withoutRaftLaws().");
        }
        return new Told(String.join("\n", lines), String.join("\n", script) + "\n" + save(script));
    }

    /** Tells of a promise that a story has found unmet, after these events. */
    Told of(Unmet unmet, List<Event> events) {
        List<String> script =
                Failure.script(title(), name(), options(false), size, 0, unmet.shown.isEmpty() ? events : unmet.shown);
        return new Told("in a group of " + size + ": " + unmet.getMessage(), save(script));
    }

    private String name() {
        return subject.given().name();
    }

    private String title() {
        return "How " + name() + " fails the check " + subject.check();
    }

    private List<String> options(boolean withRaftLaws) {
        List<String> words = new ArrayList<>(OptionWords.changed(subject.given().defaults(), subject.options()));
        if (withRaftLaws) {
            words.add(RaftLaws.OPTION);
        }
        return words;
    }

    /** Returns the options as a part of a file name: their words if those are short and plain, or else a checksum. */
    private String configuration() {
        List<String> words = options(false);
        String all = String.join(" ", words);
        boolean isPlain = all.length() <= MAX_OPTIONS_IN_NAME
                && words.stream().allMatch(word -> word.matches("[A-Za-z0-9]+=[a-z0-9]+(-[a-z0-9]+)*"));
        return isPlain ? all : "options " + Integer.toHexString(all.hashCode());
    }

    private String save(List<String> script) {
        String file = (name() + "-" + configuration() + "-" + subject.check() + "-" + size)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        return SavedScript.save(file + ".txt", script, subject.given());
    }
}
