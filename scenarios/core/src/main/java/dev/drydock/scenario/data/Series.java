package dev.drydock.scenario.data;

import dev.drydock.protocol.text.ListText;
import java.util.List;
import java.util.Optional;

/** Chooses one of the named distributions in a file. */
final class Series {
    private static final int LONGEST_NAME = 300;
    private static final int MOST_NAMED = 8;

    private Series() {}

    /** Returns the series that the user named, or the only one. */
    static String choose(DataFile file, List<String> names, Optional<String> wanted) {
        if (wanted.isPresent() && !names.contains(wanted.get())) {
            throw unknown(file, names, wanted.get());
        }
        if (wanted.isEmpty() && names.size() > 1) {
            throw several(file, names, "");
        }
        return wanted.orElse(names.getFirst());
    }

    static IllegalArgumentException unknown(DataFile file, List<String> names, String wanted) {
        return file.wrong("has no series " + plain(wanted) + "; it has " + listed(names));
    }

    static DataFault several(DataFile file, List<String> names, String more) {
        return file.wrong("has " + names.size() + " series (" + listed(names) + "): choose one, as in { file: "
                        + file.name() + ", series: " + inScenario(names.getFirst()) + " }" + more)
                .because("the file must have one series, not " + names.size() + ": keep the lines of one");
    }

    static String listed(List<String> names) {
        return ListText.first(names.stream().map(Series::plain).toList(), MOST_NAMED, ", ");
    }

    /** The name as written in a scenario file, quoted if necessary. */
    static String inScenario(String name) {
        String plain = plain(name);
        return plain.matches("[\\w./-]+") ? plain : "'" + plain.replace("'", "''") + "'";
    }

    private static String plain(String name) {
        return Cells.plain(name, LONGEST_NAME);
    }
}
