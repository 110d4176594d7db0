package dev.drydock.bench.grading;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.MethodMutatorFactory;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/**
 * A solution's class with one change that PIT has made.
 *
 * @param name the solution, the line, the mutator, and which of its changes in that line it is, as in {@code plain:86:math:1}
 * @param change in PIT's words
 * @param line the source code that is changed
 */
record Mutant(String name, String change, String line, Supplier<byte[]> bytes) {
    static final String CLASS = "Raft";

    /** PIT's default mutators, and those that make a condition always true or change a switch. */
    private static final String MUTATORS = "STRONGER";

    /** Returns every mutant of a compiled solution. */
    static List<Mutant> allOf(String solution, List<String> source, byte[] compiled) {
        ClassByteArraySource others = ClassloaderByteArraySource.fromContext();
        ClassByteArraySource classes = type -> type.equals(CLASS) ? Optional.of(compiled) : others.getBytes(type);
        List<Mutant> all = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (MethodMutatorFactory mutator : Mutator.fromStrings(List.of(MUTATORS))) {
            Mutater pit = new GregorMutater(classes, method -> true, List.of(mutator));
            for (MutationDetails found : pit.findMutations(ClassName.fromString(CLASS))) {
                String place = solution + ":" + found.getLineNumber() + ":"
                        + mutator.getName().toLowerCase(Locale.ROOT);
                all.add(new Mutant(
                        place + ":" + counts.merge(place, 1, Integer::sum),
                        found.getDescription(),
                        source.get(found.getLineNumber() - 1).strip(),
                        () -> pit.getMutation(found.getId()).getBytes()));
            }
        }
        return all;
    }

    /** Whether the line writes to the disk, which has an effect only in the lab's optional part. */
    boolean saves() {
        return line.startsWith("save");
    }
}
