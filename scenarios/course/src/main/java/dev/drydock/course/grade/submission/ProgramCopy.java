package dev.drydock.course.grade.submission;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of a program that cannot run where it is, under the names that its commands use.
 *
 * @param files the originals, by the paths of their copies
 * @param texts replace some of those, or are added to them
 */
public record ProgramCopy(Submission original, Map<String, Path> files, Map<String, String> texts) {
    /** Returns what must be copied; empty for Java sources, and for a program in its own folder with the right name. */
    public static Optional<ProgramCopy> of(Selection selection, Submission submission, HandIn handIn) {
        return submission.program().flatMap(program -> {
            StudentFile main = submission.files().get(program.file());
            Map<String, String> texts = new TreeMap<>();
            // A command that names the class without a package needs it in the default package.
            if (program.file().endsWith(".java") && program.run().contains(FileNames.stem(program.file()))) {
                Map<String, String> fitted = submission.javaTexts("");
                if (!main.text().equals(Optional.ofNullable(fitted.get(program.file())))) {
                    fitted.forEach((name, text) -> texts.put(main.folder() + name, text));
                }
            }
            if (texts.isEmpty() && !handIn.hasLooseFiles() && main.path().endsWith(program.file())) {
                return Optional.empty();
            }
            Map<String, Path> files = new TreeMap<>(Map.of(main.folder() + program.file(), main.path()));
            selection.all().stream()
                    .filter(file -> file.isOrdinary() && !file.equals(main))
                    .sorted(Comparator.comparingInt(StudentFile::age)
                            .thenComparing(file -> FileNames.copy(file.name()) > 0))
                    .forEach(file -> {
                        files.putIfAbsent(file.shown(), file.path());
                        files.putIfAbsent(file.folder() + FileNames.original(file.name()), file.path());
                    });
            return Optional.of(new ProgramCopy(submission, files, texts));
        });
    }

    /** Returns the submission once it has been copied into a folder. */
    public Submission in(Path folder) {
        String name = original.program().orElseThrow().file();
        StudentFile main = original.files().get(name);
        StudentFile copy = new StudentFile(main.shown(), folder.resolve(main.folder() + name), main.age());
        return new Submission(Map.of(name, copy), Map.of(), original.program());
    }
}
