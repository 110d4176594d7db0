package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Points;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How many of some files could each be a different student's solution.
 *
 * @param withoutVersions without numbered copies and a leftover skeleton
 * @param mayBeSeveral also true if a file looks like a helper, but no other mentions it
 */
record SolutionCount(int all, int withoutVersions, boolean mayBeSeveral) {
    private record Source(String name, String text, Optional<Candidate> candidate) {
        String original() {
            return FileNames.original(name);
        }

        String stem() {
            return FileNames.stem(original());
        }

        Optional<Candidate> byName() {
            return candidate.filter(each -> each.fit() == Candidate.Fit.NAME);
        }

        /** A Java file that lacks the type of its name may be another student's broken solution. */
        boolean helps(Optional<Candidate> main) {
            String file = original().replaceFirst(".*/", "");
            return candidate.isPresent()
                    ? main.filter(each -> each.uses(candidate.get())).isPresent()
                    : !FileNames.isArchive(file)
                            && (!file.endsWith(".java") || new JavaSource(text).declares(FileNames.stem(file)));
        }
    }

    /** @param isMarked true if the export has Canvas's own words; only then are equal names copies */
    static SolutionCount of(Points points, List<Upload> files, boolean isMarked) {
        List<Source> sources = read(points, files);
        List<Source> all = solutions(sources);
        boolean merges = all.size() > 1
                && (isMarked || all.stream().map(Source::name).distinct().count() == all.size());
        long merged = all.stream()
                .filter(each -> each.byName().filter(Candidate::isSkeleton).isEmpty())
                .map(Source::original)
                .distinct()
                .count();
        return new SolutionCount(
                all.size(), merges ? (int) merged : all.size(), all.size() > 1 || severalUnmentioned(sources));
    }

    /** Returns true if some files have one solution, apart from backups and numbered copies of the wanted file. */
    static boolean isOneStudents(Points points, List<Upload> files) {
        List<Upload> current = files.stream()
                .filter(file -> FileNames.backupWords(file.belowTop()) == 0)
                .toList();
        Stream<String> names = solutions(read(points, current)).stream()
                .map(each -> each.byName().isPresent() ? each.original() : each.name());
        return names.distinct().count() == 1;
    }

    /** Returns true for what Canvas makes of a submission that is no file. */
    static boolean isText(String file) {
        return file.equals("text.html") || file.equals("link.html");
    }

    /** Unpacks each file once, and a single one not at all. */
    private static List<Source> read(Points points, List<Upload> files) {
        List<Upload> work = files.stream()
                .filter(file -> Submission.mayBeWhole(points, file.name()) || isText(file.name()))
                .toList();
        return work.stream()
                .map(upload -> {
                    Source unread = new Source(upload.name(), "", Optional.empty());
                    return work.size() == 1
                            ? unread
                            : upload.read(file -> Optional.of(source(points, file)))
                                    .orElse(unread);
                })
                .toList();
    }

    private static Source source(Points points, StudentFile file) {
        Optional<Candidate> candidate = Stream.concat(
                        points.sources().stream().limit(1),
                        points.programs().stream().map(Points.Program::file))
                .flatMap(name -> Candidate.of(points, name, file, false).stream())
                .findFirst();
        return new Source(
                file.shown(), candidate.map(Candidate::text).or(file::text).orElse(""), candidate);
    }

    private static List<Source> solutions(List<Source> sources) {
        Optional<Candidate> main =
                sources.stream().flatMap(each -> each.byName().stream()).findFirst();
        return sources.stream().anyMatch(each -> each.candidate().isPresent())
                ? sources.stream().filter(each -> !each.helps(main)).toList()
                : sources;
    }

    private static boolean severalUnmentioned(List<Source> sources) {
        List<Source> code =
                sources.stream().filter(each -> !isText(each.name())).toList();
        return code.stream()
                .map(Source::stem)
                .filter(stem -> code.stream()
                        .noneMatch(other -> !other.stem().equals(stem) && JavaSource.mentions(other.text(), stem)))
                .skip(1)
                .findAny()
                .isPresent();
    }
}
