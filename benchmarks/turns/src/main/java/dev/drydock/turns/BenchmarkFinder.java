package dev.drydock.turns;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/**
 * Finds the benchmarks selected by a command line, as JMH does: one entry for each mode and each combination of
 * parameter values.
 */
final class BenchmarkFinder {
    private final Options options;
    private final Map<String, List<String>> fixed;

    /**
     * @param fixed parameter values that replace those of the command line and the benchmark; named as in {@code
     *     size} for all benchmarks, or {@code org.example.MapStep.steps.size} for one
     */
    BenchmarkFinder(Options options, Map<String, List<String>> fixed) {
        this.options = options;
        this.fixed = fixed;
    }

    List<BenchmarkListEntry> find(OutputFormat out) {
        TreeSet<BenchmarkListEntry> found = new TreeSet<>();
        for (BenchmarkListEntry benchmark :
                BenchmarkList.defaultList().find(out, options.getIncludes(), options.getExcludes())) {
            for (Mode mode : modes(benchmark)) {
                BenchmarkListEntry entry = benchmark.cloneWith(mode);
                for (WorkloadParams params : params(entry)) {
                    found.add(entry.cloneWith(params));
                }
            }
        }
        return new ArrayList<>(found);
    }

    private Collection<Mode> modes(BenchmarkListEntry benchmark) {
        Collection<Mode> modes = new TreeSet<>(options.getBenchModes());
        if (modes.isEmpty()) {
            modes.add(benchmark.getMode());
        }
        if (modes.remove(Mode.All)) {
            modes.addAll(Arrays.asList(Mode.values()));
            modes.remove(Mode.All);
        }
        return modes;
    }

    private List<WorkloadParams> params(BenchmarkListEntry benchmark) {
        List<WorkloadParams> all = Collections.singletonList(new WorkloadParams());
        Map<String, String[]> declared = benchmark.getParams().orElse(Collections.emptyMap());
        for (Map.Entry<String, String[]> param : declared.entrySet()) {
            List<WorkloadParams> longer = new ArrayList<>();
            for (WorkloadParams params : all) {
                int order = 0;
                for (String value : values(benchmark, param.getKey(), param.getValue())) {
                    WorkloadParams copy = params.copy();
                    copy.put(param.getKey(), value, order++);
                    longer.add(copy);
                }
            }
            all = longer;
        }
        return all;
    }

    private Collection<String> values(BenchmarkListEntry benchmark, String param, String[] declared) {
        List<String> given = fixed.getOrDefault(benchmark.getUsername() + "." + param, fixed.get(param));
        if (given != null) {
            return given;
        }
        Collection<String> values = options.getParameter(param).orElse(Arrays.asList(declared));
        if (values.isEmpty()) {
            throw new IllegalArgumentException("parameter " + param + " of " + benchmark.getUsername()
                    + " has no values: give them with -p " + param + "=VALUE,VALUE");
        }
        return values;
    }
}
