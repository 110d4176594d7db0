package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.files.TrialsHead;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The files of shards that are to be merged into a run. */
public final class ShardFiles {
    private static final int MOST_NAMED = 10;

    private final ScenarioRun run;
    private final SortedMap<Integer, Path> files = new TreeMap<>();
    private final List<String> foreign = new ArrayList<>();
    private final int count;

    /**
     * Reads the heads of files.
     *
     * @param found at least one
     * @throws InputException naming each file that is not a shard of this run, and each shard that has no file
     */
    public ShardFiles(ScenarioRun run, List<Path> found) {
        this.run = run;
        RunPrint wanted = new TrialOrders(run, ProviderCode.digest(run.protocols())).whole();
        Map<Path, Optional<TrialsHead>> heads = new LinkedHashMap<>();
        found.forEach(file -> heads.put(file, TrialsHead.of(file)));
        count = commonest(heads.values().stream()
                .flatMap(Optional::stream)
                .filter(head -> head.run().equals(wanted.toString()))
                .map(TrialsHead::shards)
                .toList());
        heads.forEach((file, head) -> whyForeign(head, wanted)
                .ifPresentOrElse(
                        why -> foreign.add(file + " " + why),
                        () -> files.put(head.orElseThrow().shard(), file)));
        List<String> problems = new ArrayList<>(foreign.subList(0, Math.min(MOST_NAMED, foreign.size())));
        if (foreign.size() > MOST_NAMED) {
            problems.add("and " + (foreign.size() - MOST_NAMED) + " more files that are not shards of this run");
        }
        List<Integer> missing = IntStream.rangeClosed(1, count)
                .filter(i -> !files.containsKey(i))
                .boxed()
                .toList();
        if (!missing.isEmpty()) {
            problems.add(named(missing) + " missing");
        }
        if (!problems.isEmpty()) {
            throw refusal(problems, missing);
        }
    }

    private static int commonest(List<Integer> counts) {
        Map<Integer, Integer> votes = new TreeMap<>();
        counts.forEach(each -> votes.merge(each, 1, Integer::sum));
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    private Optional<String> whyForeign(Optional<TrialsHead> head, RunPrint wanted) {
        if (head.isEmpty()) {
            return Optional.of("is damaged, or is not a complete shard");
        }
        RunPrint theirs = RunPrint.parse(head.get().run());
        if (!theirs.version().equals(wanted.version())) {
            return Optional.of("was made by Drydock " + theirs.version() + ", not " + wanted.version());
        }
        if (!theirs.code().equals(wanted.code())) {
            return Optional.of("was made with other plug-ins, another order of them, or another build of Drydock");
        }
        if (!theirs.equals(wanted)) {
            return Optional.of("was made with another scenario, seed or number of trials");
        }
        return head.get().shards() == count
                ? Optional.empty()
                : Optional.of("is one of " + head.get().shards() + " shards, not of " + count);
    }

    /** Returns the file of each shard. */
    public List<Path> files() {
        return List.copyOf(files.values());
    }

    /** Returns the error for a run that has found fewer trials than it needs; it names the shards that lack some. */
    public InputException incomplete(StoredRun merge) {
        List<Integer> damaged = files.keySet().stream()
                .filter(number ->
                        merge.lacksSomeOf(Schedule.interleaved(run.trialsByVariant(), new Shard(number, count))
                                .round()))
                .toList();
        return refusal(
                List.of(named(damaged) + " cut off or damaged, such as " + files.get(damaged.getFirst())), damaged);
    }

    /**
     * Returns the error for shards in which a trial has come out differently.
     *
     * @param stale their files, each with words for that trial
     */
    public InputException stale(SortedMap<Path, String> stale) {
        List<Integer> numbers = files.keySet().stream()
                .filter(number -> stale.containsKey(files.get(number)))
                .toList();
        Path first = files.get(numbers.getFirst());
        return new InputException("--merge needs shards whose trials come out the same when simulated again:\n  "
                + named(numbers) + " out of date, such as " + stale.get(first) + " in " + first + "\n"
                + StoredRun.WHY_STALE + "\nUndo that change, or run the same command with --restart --shard "
                + new Shard(numbers.getFirst(), count) + " in place of --merge"
                + (numbers.size() > 1 ? ", and so on." : "."));
    }

    private String named(List<Integer> shards) {
        return CountText.noun(shards.size(), "shard") + " " + ranges(shards) + " of " + count + " "
                + CountText.form(shards.size(), "is", "are");
    }

    /** Writes ascending numbers as batch schedulers take them, such as {@code 3,7-9}. */
    private static String ranges(List<Integer> numbers) {
        List<String> ranges = new ArrayList<>();
        for (int from = 0, to = 0; from < numbers.size(); from = ++to) {
            while (to + 1 < numbers.size() && numbers.get(to + 1) == numbers.get(to) + 1) {
                to++;
            }
            ranges.add(numbers.get(from) + (to == from ? "" : "-" + numbers.get(to)));
        }
        return String.join(",", ranges);
    }

    private InputException refusal(List<String> problems, List<Integer> again) {
        return new InputException("--merge needs every shard of this run and no other:\n  "
                + String.join("\n  ", problems)
                + (foreign.isEmpty()
                        ? ""
                        : "\nGive --merge the scenario and options that the shards had, and move other files away.")
                + (again.isEmpty()
                        ? ""
                        : "\nRun the same command with --shard " + new Shard(again.getFirst(), count)
                                + " in place of --merge" + (again.size() > 1 ? ", and so on." : ".")));
    }
}
