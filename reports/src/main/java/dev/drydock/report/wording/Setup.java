package dev.drydock.report.wording;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunSetup;
import dev.drydock.verdict.Variants;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What was run, in a few words. */
public final class Setup {

    private static final int MOST_NAMED = 3;

    private final RunRecord run;

    private Setup(RunRecord run) {
        this.run = run;
    }

    public static Setup of(RunRecord run) {
        return new Setup(run);
    }

    /** Returns the names of the services and queues. */
    public List<String> services() {
        return Stream.concat(run.setup().services().keySet().stream(), run.setup().queues().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the service or queue whose measures have no prefix. */
    public Optional<String> entry() {
        List<String> prefixed = Variants.measures(run).stream()
                .filter(measure -> measure.plainName().equals(Measures.ARRIVALS))
                .map(Measure::owner)
                .toList();
        return services().stream().filter(name -> !prefixed.contains(name)).findFirst();
    }

    /** Returns the recorded name of a measure, like {@link Measures#recorded}. People may also put the {@link #entry} in front. */
    public String measure(String written, Predicate<String> exists) {
        Stream<String> bare = entry()
                .filter(name -> written.startsWith(name + "."))
                .map(name -> written.substring(name.length() + 1))
                .stream();
        return Stream.concat(Stream.of(written), bare)
                .map(name -> Measures.recorded(name, exists))
                .filter(exists)
                .findFirst()
                .orElse(written);
    }

    /** Returns words such as {@code Raft with 5 nodes; api balanced by round-robin}; may be empty. */
    public String subject() {
        List<String> all = new ArrayList<>();
        RunSetup.Group group = run.setup().group();
        if (group != null && !group.protocols().isEmpty()) {
            all.add(ListText.of(group.protocols().stream().map(Setup::protocol).toList(), "or")
                    + listed(group.counts())
                            .map(count -> " with "
                                    + listed(group.shards())
                                            .map(shards -> shards + (shards.equals("1") ? " shard of " : " shards of "))
                                            .orElse("")
                                    + count + (count.equals("1") ? " node" : " nodes"))
                            .orElse("")
                    + listed(group.machines())
                            .map(count -> " on " + count + (count.equals("1") ? " machine" : " machines"))
                            .orElse("")
                    + listed(group.workloads())
                            .map(kind -> ", workload " + kind)
                            .orElse(""));
        }
        run.setup()
                .services()
                .forEach((name, policies) ->
                        listed(policies).ifPresent(policy -> all.add(name + " balanced by " + policy)));
        run.setup()
                .queues()
                .forEach((name, brokers) -> listed(brokers).ifPresent(broker -> all.add(name + " on " + broker)));
        return ListText.first(all, MOST_NAMED, "; ");
    }

    /** Returns what the network of a group does to messages, such as {@code loses 0.1% of the messages}. */
    public Optional<String> network() {
        List<String> faults = Stream.ofNullable(run.setup().group())
                .flatMap(group -> Stream.of(
                        shares("loses ", group.loss()),
                        shares("duplicates ", group.duplicate()),
                        shares("reorders ", group.reorder())))
                .flatMap(Optional::stream)
                .toList();
        return faults.isEmpty() ? Optional.empty() : Optional.of(ListText.of(faults, "and") + " of the messages");
    }

    private static Optional<String> shares(String verb, List<Double> shares) {
        return listed(shares.stream()
                        .map(share -> share == 0
                                ? "0%"
                                : BigDecimal.valueOf(share)
                                                .movePointRight(2)
                                                .stripTrailingZeros()
                                                .toPlainString() + "%")
                        .toList())
                .filter(any -> shares.stream().anyMatch(share -> share > 0))
                .map(verb::concat);
    }

    private static String protocol(String name) {
        return RunOutcome.capital(name.replace("paxos", "Paxos"));
    }

    private static Optional<String> listed(List<?> values) {
        return Optional.of(values.stream().map(Object::toString).toList())
                .filter(all -> !all.isEmpty())
                .map(all -> all.size() > MOST_NAMED + 1
                        ? String.join(", ", all.subList(0, MOST_NAMED)) + " or " + (all.size() - MOST_NAMED) + " others"
                        : ListText.of(all, "or"));
    }
}
