package dev.drydock.bench.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drydock.cli.Drydock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generated manifests, with the options of the command that reads them.
 *
 * @param files the text of one file, or of the files before and after a change
 */
record Case(String name, Question question, List<String> files, List<String> options) {
    static List<Case> series(int number) {
        return Stream.of(Question.values())
                .flatMap(each -> each.cases(number).stream())
                .toList();
    }

    /** Returns its name with a digest of its input, so that an answer is never taken for that to another input. */
    String key() {
        CRC32 digest = new CRC32();
        digest.update((String.join("\0", files) + String.join("\0", options)).getBytes(UTF_8));
        return name + " " + HexFormat.of().toHexDigits((int) digest.getValue());
    }

    /** Writes the files into a folder, and returns the arguments of {@code drydock}. */
    List<String> write(Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(question.command));
        for (int i = 0; i < files.size(); i++) {
            Path file = folder.resolve(name + (i == 0 ? "" : "-new") + ".yaml");
            arguments.add(Files.writeString(file, files.get(i)).toString());
        }
        arguments.addAll(options);
        return arguments;
    }

    /**
     * Runs the command in this JVM, and returns its JSON.
     *
     * @throws IOException also if the command gives no answer
     */
    JsonNode ask(Path folder, String... more) throws IOException {
        String[] arguments = Stream.of(write(folder), List.of("--json"), List.of(more))
                .flatMap(List::stream)
                .toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Drydock.commandLineFor(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        if (status > 1 || out.toString().isBlank()) {
            throw new IOException(name + " ended with status " + status + ": " + err);
        }
        return JsonMapper.shared().readTree(out.toString());
    }
}
