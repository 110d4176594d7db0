package dev.drydock.course.grade;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A rubric: what students hand in, and the checks that earn points.
 *
 * @param file as the user named it
 * @param protocol the name of the provider that is searched; empty if all checks are scenarios and scripts
 * @param sources names of the Java files that a submission must have
 * @param providers classes of {@link dev.drydock.protocol.ProtocolProvider}, Drydock's or the student's
 * @param programs in place of sources: the first whose file a submission has is run
 */
public record Points(
        Path file,
        String title,
        String protocol,
        List<String> sources,
        List<String> providers,
        List<Program> programs,
        Budget budget,
        List<Part> parts) {
    /** The usual name of the file. */
    public static final String FILE = "points.yaml";

    /**
     * Checks that belong together.
     *
     * @param number from 1
     * @param optional true if its points are apart from the total
     */
    public record Part(int number, String title, boolean optional, List<Check> checks) {}

    /**
     * A language in which a submission can be written. The commands run in the folder of the file.
     *
     * @param build empty if there is nothing to build
     */
    public record Program(String file, List<String> build, List<String> run) {}

    /** What one check may use before it is given up. */
    public record Budget(long processorNanos, long heapBytes) {}

    /**
     * Reads a rubric.
     *
     * @throws Mistakes with every error in it
     */
    public static Points read(Path file) {
        return read(file, (points, places) -> {}, any -> {});
    }

    /**
     * Like the other method, with a review that notes further errors at their places.
     *
     * @param named gets the file of each check before it is looked for
     */
    public static Points read(Path file, BiConsumer<Points, Places> review, Consumer<Path> named) {
        return PointsKeys.read(file, review, named);
    }

    /** Returns the checks of all parts, in order. */
    public List<Check> checks() {
        return parts.stream().flatMap(part -> part.checks().stream()).toList();
    }

    /** Returns the file of a scenario or a script that a check names. */
    public Path beside(String name) {
        return file.resolveSibling(name);
    }

    /**
     * Returns the checks with these numbers or names, and those of such parts. A word that is no name may list several, with commas.
     *
     * @throws InputException if a word fits none
     */
    public List<Check> named(List<String> words) {
        List<Check> named = new ArrayList<>();
        for (String word : words) {
            int before = named.size();
            for (Part part : parts) {
                boolean isWhole = word.equals(Integer.toString(part.number())) || word.equalsIgnoreCase(part.title());
                part.checks().stream()
                        .filter(check -> isWhole || word.equals(check.number()) || word.equalsIgnoreCase(check.name()))
                        .forEach(named::add);
            }
            if (named.size() == before && word.contains(",")) {
                named.addAll(named(List.of(word.split("\\s*,\\s*", -1))));
            } else if (named.size() == before) {
                List<String> names =
                        new ArrayList<>(parts.stream().map(Part::title).toList());
                checks().forEach(check -> names.add(check.name()));
                Optional<String> near = Nearest.to(word, names);
                throw new InputException("there is no part or check '" + word + "'; "
                        + near.map(name -> "did you mean '" + name + "'?")
                                .orElse("give its number or name, from 1.1 to "
                                        + checks().getLast().number()));
            }
        }
        return checks().stream().filter(named::contains).toList();
    }

    /** Returns these checks and all that they need, in order. */
    public List<Check> withNeeds(List<Check> chosen) {
        TreeSet<String> names = new TreeSet<>(chosen.stream().map(Check::name).toList());
        for (Check check : checks().reversed()) {
            if (names.contains(check.name())) {
                names.addAll(check.needs());
            }
        }
        return checks().stream().filter(check -> names.contains(check.name())).toList();
    }
}
