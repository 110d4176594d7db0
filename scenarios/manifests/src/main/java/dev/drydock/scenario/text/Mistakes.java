package dev.drydock.scenario.text;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Thrown for an invalid scenario file. Contains every error found, in the order of the file. */
public final class Mistakes extends InputException {
    private static final int MOST_SHOWN = 50;

    private final transient List<Mistake> all;
    private final String name;
    private final boolean hasUnknownKey;

    /**
     * @param name the file as the user named it
     */
    public Mistakes(String name, List<Mistake> mistakes) {
        this(name, mistakes, false);
    }

    Mistakes(String name, List<Mistake> mistakes, boolean hasUnknownKey) {
        super(mistakes.get(0).headline());
        this.hasUnknownKey = hasUnknownKey;
        this.name = name;
        List<Mistake> sorted = new ArrayList<>(mistakes);
        sorted.sort(Mistake.BY_PLACE);
        // The target of several aliases is read once for each of them, with different keys.
        Set<Object> seen = new HashSet<>();
        all = sorted.stream()
                .filter(each -> seen.add(
                        each.line() == 0 ? each : List.of(each.source(), each.line(), each.column(), each.message())))
                .toList();
    }

    /** A single error about the file as a whole. */
    public static Mistakes ofFile(String name, String message) {
        return new Mistakes(name, List.of(new Mistake(name, 0, 0, 1, "", message, "")));
    }

    /** Every error, in the order of the file. */
    public List<Mistake> all() {
        return all;
    }

    /** Whether a key does not exist, so that no other value would help. */
    public boolean hasUnknownKey() {
        return hasUnknownKey;
    }

    /** Every error with its line, followed by their number. */
    public String text() {
        String shown = all.stream().limit(MOST_SHOWN).map(Mistake::toString).collect(Collectors.joining("\n\n"));
        if (all.size() > MOST_SHOWN) {
            shown += "\n\n... and " + (all.size() - MOST_SHOWN) + " more";
        }
        boolean typed = all.stream().allMatch(mistake -> Document.isOption(mistake.source()));
        return shown + "\n\n" + CountText.of(all.size(), "error") + (typed ? " on the command line" : " in " + name)
                + "\n";
    }
}
