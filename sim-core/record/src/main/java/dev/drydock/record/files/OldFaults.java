package dev.drydock.record.files;

import dev.drydock.record.Disruption;
import dev.drydock.record.Disruption.Target;
import dev.drydock.record.FaultBand;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the descriptions of faults as versions up to 0.4.0 wrote them, for the upgrade of old runs. */
public final class OldFaults {
    private static final Pattern OF_NODES = Pattern.compile("([a-z ]+) (n\\d[n\\d |>]*)( \\(.*)?");
    private static final Pattern OF_SERVERS = Pattern.compile("([a-z ]+) (\\S*?)(?:s\\d[s\\d ]*|\\d+ servers)");

    private OldFaults() {}

    /** Returns the fault that had this description. */
    public static FaultBand band(String what, long fromNanos, long untilNanos) {
        String[] words = what.split(":? ", 3);
        Disruption disruption = switch (words.length > 1 ? words[0] : "") {
            case "operator" -> Disruption.TASK;
            case "update" -> Disruption.of(Target.WORKLOAD, words[0], words[1]);
            case "outage" -> Disruption.of(Target.BROKER, words[0], words[words.length - 1]);
            case "upgrade" -> Disruption.of(Target.MACHINES, words[0], "");
            case "network", "topology" -> Disruption.ofNodes(words[0], List.of());
            case "crash", "cut" -> ofProcesses(what).orElse(Disruption.of(Target.MACHINES, words[0], ""));
            default -> ofProcesses(what).orElse(new FaultBand(what, 0, 0).disruption());
        };
        return new FaultBand(what, fromNanos, untilNanos, disruption);
    }

    private static Optional<Disruption> ofProcesses(String what) {
        Matcher nodes = OF_NODES.matcher(what);
        if (nodes.matches()) {
            List<List<String>> sides = Stream.of(nodes.group(2).split(" [|>] ", -1))
                    .map(side -> List.of(side.split(" ", -1)))
                    .toList();
            return Optional.of(Disruption.ofNodes(nodes.group(1), sides));
        }
        return Optional.of(OF_SERVERS.matcher(what))
                .filter(Matcher::matches)
                .map(servers -> Disruption.of(Target.SERVERS, servers.group(1), servers.group(2)));
    }
}
