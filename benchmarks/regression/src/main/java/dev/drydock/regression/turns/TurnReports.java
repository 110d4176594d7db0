package dev.drydock.regression.turns;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Parses the messages of {@link dev.drydock.turns.Turns#report}. */
final class TurnReports {
    private static final int FIRST_PART = 12;

    private TurnReports() {}

    /** @throws RuntimeException if the message is not a report */
    static ProcessTurn turn(int side, List<String> words) {
        Map<String, ProcessTurn.Part> parts = new TreeMap<>();
        int firstCount = FIRST_PART + 3 * Integer.parseInt(words.get(FIRST_PART - 1));
        for (int i = FIRST_PART; i < firstCount; i += 3) {
            parts.put(
                    words.get(i),
                    new ProcessTurn.Part(Double.parseDouble(words.get(i + 1)), Long.parseLong(words.get(i + 2))));
        }
        Map<String, Double> counts = new TreeMap<>();
        for (int i = firstCount; i < words.size(); i += 2) {
            // Allocated bytes are stored among the counts, so their name is taken.
            String name = words.get(i);
            counts.put(name.equals(AllocatedBytes.NAME) ? "counted " + name : name, Double.valueOf(words.get(i + 1)));
        }
        return new ProcessTurn(
                side,
                Boolean.parseBoolean(words.get(1)),
                Double.parseDouble(words.get(2)),
                Double.parseDouble(words.get(3)),
                Double.parseDouble(words.get(4)),
                Double.parseDouble(words.get(5)),
                Double.parseDouble(words.get(6)),
                Collections.unmodifiableMap(counts),
                Boolean.parseBoolean(words.get(7)),
                Collections.unmodifiableMap(parts),
                Long.parseLong(words.get(8)),
                Integer.parseInt(words.get(9)),
                Double.parseDouble(words.get(10)));
    }
}
