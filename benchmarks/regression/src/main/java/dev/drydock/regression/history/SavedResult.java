package dev.drydock.regression.history;

import dev.drydock.regression.Build;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.ComparedBenchmark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A result, with the names that its builds have in the history.
 *
 * @param line how many results are before it in the file
 * @param moment how many were measured before it
 */
record SavedResult(String oldBuild, String newBuild, ComparedBenchmark result, int line, int moment) {

    /** Takes the lines of a file. Each build gets the first of its names, whose length depends on the size of the clone. */
    static List<SavedResult> of(List<ComparedBenchmark> lines) {
        // Without dates, the file is taken to be in order.
        boolean dated = lines.stream().noneMatch(each -> each.at().isEmpty());
        List<Integer> byDate = IntStream.range(0, lines.size())
                .boxed()
                .sorted(Comparator.comparing(line -> dated ? lines.get(line).at() : ""))
                .toList();
        int[] moments = new int[lines.size()];
        IntStream.range(0, moments.length).forEach(moment -> moments[byDate.get(moment)] = moment);
        Map<String, List<String>> names = new HashMap<>();
        Map<String, String> baselines = new HashMap<>();
        Map<String, String> byChecksum = new HashMap<>();
        List<SavedResult> saved = new ArrayList<>();
        for (ComparedBenchmark each : lines) {
            int line = saved.size();
            // A baseline whose name is new may be a jar that the file has under another.
            String old = baselines.computeIfAbsent(
                    firstName(each.oldBuild(), names),
                    name -> byChecksum.getOrDefault(BuildNames.of(name).checksum(), name));
            SavedResult result = new SavedResult(old, firstName(each.newBuild(), names), each, line, moments[line]);
            baselines.put(result.newBuild, result.newBuild);
            if (!BuildNames.of(old).checksum().isEmpty()) {
                byChecksum.putIfAbsent(BuildNames.of(old).checksum(), old);
            }
            if (result.isOfJar()) {
                byChecksum.put(BuildNames.of(result.newBuild).checksum(), result.newBuild);
            }
            saved.add(result);
        }
        return saved;
    }

    /** @param names those so far, by their stem */
    private static String firstName(String build, Map<String, List<String>> names) {
        List<String> known = names.computeIfAbsent(Build.stem(build), _ -> new ArrayList<>());
        for (String name : known) {
            if (Build.isSameName(name, build)) {
                return name;
            }
        }
        known.add(build);
        return build;
    }

    /** Returns true if its newer build is named by its content, which a revert can bring back. */
    boolean isOfJar() {
        return !BuildNames.of(newBuild).checksum().isEmpty();
    }
}
