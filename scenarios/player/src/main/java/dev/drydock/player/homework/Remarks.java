package dev.drydock.player.homework;

import dev.drydock.player.homework.Grade.Remark;
import dev.drydock.player.story.Passage;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the lines of a student's file that were not read as they were written, and says so in a few sentences. */
final class Remarks {
    private static final int MOST_NAMED = 4;

    private final List<Integer> notes = new ArrayList<>();
    private final List<Integer> wrapped = new ArrayList<>();
    private final Set<Integer> unmarked = new TreeSet<>();
    private final Map<Integer, String> respelled = new TreeMap<>();
    private final List<Note> quotable = new ArrayList<>();

    /** A line that may have been meant as a command. */
    private record Note(int line, String text, Optional<String> meant, boolean isListed) {
        /** The items of a list may have blank lines between them. */
        boolean isAmong(List<Integer> commands) {
            int reach = isListed ? 2 : 1;
            return commands.stream().anyMatch(command -> command <= line + reach)
                    && commands.stream().anyMatch(command -> command >= line - reach);
        }

        String remark() {
            return "line " + line + " was taken for a note: '" + Homework.brief(text) + "'"
                    + meant.map(verb -> "; did you mean '" + verb + "'?").orElse("");
        }
    }

    /** Adds a note that is quoted if it stands between or beside the commands of an answer. */
    void note(int line, String text, Optional<String> meant, boolean isListed) {
        note(line);
        quotable.add(new Note(line, text, meant, isListed));
    }

    void note(int line) {
        notes.add(line);
    }

    void wrapped(int line) {
        wrapped.add(line);
    }

    void unmarked(int line) {
        unmarked.add(line);
    }

    void respelled(int line, String command) {
        respelled.put(line, command);
    }

    /** Returns those about the commands of one answer, and those about the whole file. */
    List<Remark> about(List<Passage> commands) {
        List<Integer> lines = commands.stream().map(Passage::line).distinct().toList();
        List<Note> quoted = quotable.stream()
                .filter(note -> note.isAmong(lines))
                .sorted(Comparator.comparing(note -> note.meant().isEmpty()))
                .limit(MOST_NAMED)
                .toList();
        List<Integer> others = new ArrayList<>(notes);
        others.removeAll(quoted.stream().map(Note::line).toList());
        List<Remark> remarks = new ArrayList<>(
                quoted.stream().map(note -> new Remark(note.remark())).toList());
        remarks.addAll(few(
                lines.stream()
                        .filter(respelled::containsKey)
                        .map(line -> "line " + line + " was read as '" + Homework.brief(respelled.get(line)) + "'")
                        .toList(),
                "respelled"));
        add(
                remarks,
                Routine.NO_DOLLAR,
                lines.stream().filter(unmarked::contains).toList(),
                "lacks the $",
                "lack the $");
        add(remarks, Routine.NOTES, others, "was taken for a note", "were taken for notes");
        add(remarks, Routine.WRAPPED, wrapped, "was wrapped", "were wrapped");
        return remarks;
    }

    /** Returns the first remarks of one kind, and counts the others. */
    static List<Remark> few(List<String> remarks, String done) {
        if (remarks.size() <= MOST_NAMED) {
            return remarks.stream().map(Remark::new).toList();
        }
        List<String> first = new ArrayList<>(remarks.subList(0, MOST_NAMED - 1));
        first.add(CountText.of(remarks.size() - first.size(), "more line") + " were " + done);
        return first.stream().map(Remark::new).toList();
    }

    private static void add(List<Remark> remarks, Routine kind, List<Integer> lines, String one, String many) {
        if (lines.isEmpty()) {
            return;
        }
        List<String> names = lines.stream().sorted().map(String::valueOf).toList();
        String text = names.size() > MOST_NAMED
                ? names.size() + " lines " + many + " (the first is line " + names.getFirst() + ")"
                : CountText.form(names.size(), "line ", "lines ") + ListText.of(names, "and") + " "
                        + CountText.form(names.size(), one, many);
        remarks.add(new Remark(text, Optional.of(kind)));
    }
}
