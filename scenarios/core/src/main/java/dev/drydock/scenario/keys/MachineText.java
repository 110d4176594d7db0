package dev.drydock.scenario.keys;

import dev.drydock.manifest.Imported;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Machines in a few words: {@code 3}; {@code 3,4,8GiB} and, over two zones, {@code 4,0.5,512MiB,2}; keys as in a
 * scenario, such as {@code 3,cpu=4,labels={disktype=ssd}} or {@code count: 3, cpu: 4}.
 */
public final class MachineText {
    private static final Pattern SHORT =
            Pattern.compile("(\\d{1,5})\\s*,\\s*(\\d{1,4}(?:\\.\\d{1,3})?)\\s*,\\s*([^,:=]+?)\\s*(?:,\\s*(\\d{1,3}))?");

    /** A key followed by an equals sign, where YAML has a colon. */
    private static final Pattern EQUALS = Pattern.compile("((?:^|[,{])\\s*[\\w./-]+)\\s*=\\s*");

    private MachineText() {}

    /**
     * Reads machines.
     *
     * @param option that they were given with, for error messages, such as {@code --machines}
     */
    public static List<MachineSpec> read(String option, String words) {
        String source = option + " " + words;
        try {
            Document document = new ScenarioText(source, "{ " + keys(words) + " }")
                    .documents()
                    .getFirst();
            List<MachineSpec> machines = MachineKeys.FORM
                    .read(document.root())
                    .map(each -> each.machines())
                    .orElse(List.of());
            document.complain();
            if (machines.stream().anyMatch(each -> each.capacity().cpuMillis() == 0)) {
                throw new InputException(source + ": a machine must have more than 0 cores");
            }
            return machines;
        } catch (Mistakes e) {
            Mistake first = e.all().getFirst();
            throw new InputException(source + ": " + (first.path().isEmpty() ? "" : "'" + first.path() + "': ")
                    + first.message() + " (use count, cores and memory, such as " + option
                    + " 3,4,8GiB, or keys, such as "
                    + option + " '3,cpu=4,labels={disktype=ssd}')");
        }
    }

    /**
     * Returns the keys of the machines that commands assume; empty if the files have Nodes, which a scenario then uses.
     *
     * @param single true if everything runs on one machine
     */
    public static Optional<String> unlessIn(Imported files, boolean single) {
        return files.machines().isEmpty() ? Optional.of(usual(single ? "1" : "3")) : Optional.empty();
    }

    /** Returns the keys for a number of machines of the usual size. */
    public static String usual(String count) {
        return "count: " + count + ", cpu: 4, memory: 16GiB";
    }

    /** Converts the words to the keys of {@code machines} in a scenario, as YAML without the outer braces. */
    public static String keys(String words) {
        Matcher matcher = SHORT.matcher(words.strip());
        if (!matcher.matches()) {
            String counted = words.strip().replaceFirst("^([0-9]+)(?=\\s*(,|$))", "count: $1");
            return EQUALS.matcher(counted).replaceAll("$1: ");
        }
        String size = "cpu: " + matcher.group(2) + ", memory: " + matcher.group(3);
        int count = Integer.parseInt(matcher.group(1));
        int zones = matcher.group(4) == null ? 0 : Integer.parseInt(matcher.group(4));
        if (zones == 0) {
            return "count: " + count + ", " + size;
        }
        List<String> groups = new ArrayList<>();
        for (int zone = 1; zone <= Math.min(zones, count); zone++) {
            int members = (count - zone) / zones + 1;
            groups.add("{ count: " + members + ", " + size + ", zone: z" + zone + " }");
        }
        return "groups: [" + String.join(", ", groups) + "]";
    }
}
