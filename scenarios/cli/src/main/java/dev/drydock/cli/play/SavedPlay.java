package dev.drydock.cli.play;

import dev.drydock.player.Player;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.NewFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Saves what a session plays, so that it opens again. */
final class SavedPlay {
    private SavedPlay() {}

    /** Carries out {@code save} at a position, and returns a sentence that ends with the command that opens it again. */
    static String of(Player player, int position, TypedLine line) {
        if (line.size() < 2) {
            return "To reopen it: " + player.command(position);
        }
        if (!player.isByHand()) {
            throw new InputException("a simulated trial needs no file: 'save' alone shows the command that repeats it");
        }
        return "Saved. To reopen it: " + in(line.word(1), player.script());
    }

    /** Writes a script into a new file, and returns the command that opens it. */
    static String in(String name, String script) {
        String file = Opening.isScript(name) ? name : name + ".txt";
        try {
            NewFiles.file(Path.of(file), script);
        } catch (FileAlreadyExistsException e) {
            throw new InputException(file + " already exists; choose another name", e);
        } catch (NoSuchFileException e) {
            throw new InputException(file + " cannot be written: there is no such folder", e);
        } catch (IOException | InvalidPathException e) {
            throw new InputException(file + " cannot be written: " + e.getMessage(), e);
        }
        return "drydock play " + CommandLineText.quoted(file);
    }

    /** Returns files and folders whose path begins like this, for completion. */
    static List<String> files(String typed) {
        int slash = typed.lastIndexOf('/') + 1;
        String folder = typed.substring(0, slash);
        try (Stream<Path> files = Files.list(Path.of(folder.isEmpty() ? "." : folder))) {
            return files.map(file -> folder + file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
                    .filter(file -> file.startsWith(typed) && !file.startsWith(".", slash))
                    .sorted()
                    .toList();
        } catch (IOException | InvalidPathException e) {
            return List.of();
        }
    }
}
