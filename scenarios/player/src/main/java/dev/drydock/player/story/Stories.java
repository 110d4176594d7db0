package dev.drydock.player.story;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The ready-made stories: the text files in the folder {@code stories} beside the ready-made scenarios. */
public final class Stories {
    private static final String FOLDER = "stories";
    private static final String END = ".txt";

    private Stories() {}

    /**
     * One story.
     *
     * @param name of its file, without the ending
     * @param place in lists, from 1
     * @param text the whole file
     */
    public record Entry(String name, String title, String about, int place, String text) {}

    /**
     * Returns all stories in the order of their places.
     *
     * @param library folder of the ready-made scenarios
     * @throws InputException if a story has a mistake; the message names the file and the line
     */
    public static List<Entry> in(Path library) throws IOException {
        Path folder = library.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> file.toString().endsWith(END)).sorted().toList();
        }
        List<Entry> stories = new ArrayList<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            String text = Files.readString(file);
            try {
                Lesson read = Lesson.read(text);
                stories.add(new Entry(
                        name.substring(0, name.length() - END.length()),
                        read.title(),
                        read.about(),
                        read.place(),
                        text));
            } catch (InputException wrong) {
                throw new InputException(name + ": " + wrong.getMessage(), wrong);
            }
        }
        stories.sort(Comparator.comparingInt(Entry::place));
        return stories;
    }
}
