package dev.drydock.scenario.text;

import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the typing slip behind errors, which often point elsewhere, by trying repairs of single lines. */
public final class Slips {
    private static final int MOST_TRIES = 12;
    private static final int MOST_LINES = 400;
    private static final Pattern NO_SPACE =
            Pattern.compile("^ *-(?=[^\\s-])|(?:^[ -]*+|[{,] *+)\\w[^:,{#'\"]*+:(?=[^\\s:/])");

    /** A new text for a line; positions count from 0. A space need only mend its line, but other repairs the whole file. */
    private record Repair(int line, int column, String text, String advice, boolean isSpace) {}

    private Slips() {}

    /** Returns the slips that explain why a reader refused a text, or else the same errors. */
    public static Mistakes behind(Mistakes wrong, ScenarioText text, Consumer<ScenarioText> reader) {
        List<String> lines = text.text().lines().toList();
        boolean inFile =
                wrong.all().stream().allMatch(e -> e.line() > 0 && e.source().equals(text.name()));
        if (!inFile || lines.size() > MOST_LINES) {
            return wrong;
        }
        List<Mistake> found = new ArrayList<>();
        List<Mistake> errors = wrong.all();
        for (Repair repair : repairs(lines, errors)) {
            List<String> repaired = new ArrayList<>(lines);
            repaired.set(repair.line(), repair.text());
            Mistake slip = Mistake.in(lines, text.name(), repair.line() + 1, repair.column() + 1, 1, repair.advice());
            try {
                reader.accept(new ScenarioText(text.name(), String.join("\n", repaired) + "\n", text.files()));
                errors = List.of(slip);
                break;
            } catch (Mistakes left) {
                if (repair.isSpace() && away(repair.line(), errors) == 0 && away(repair.line(), left.all()) > 0) {
                    found.add(slip);
                    lines = repaired;
                    errors = left.all();
                }
            }
        }
        found.addAll(errors);
        return found.equals(wrong.all()) ? wrong : new Mistakes(text.name(), found, wrong.hasUnknownKey());
    }

    private static int away(int line, List<Mistake> errors) {
        return errors.stream()
                .mapToInt(e -> Math.abs(e.line() - 1 - line))
                .min()
                .orElse(0);
    }

    private static List<Repair> repairs(List<String> lines, List<Mistake> errors) {
        List<Integer> nearest = IntStream.range(0, lines.size())
                .boxed()
                .sorted(Comparator.comparingInt(line -> away(line, errors)))
                .toList();
        List<Repair> repairs = new ArrayList<>();
        for (int at : nearest) {
            Matcher tight = NO_SPACE.matcher(lines.get(at));
            if (tight.find()) {
                String advice = "a space is missing after the " + (tight.group().endsWith("-") ? "dash" : "colon");
                repairs.add(new Repair(at, tight.end() - 1, tight.replaceAll("$0 "), advice, true));
            }
        }
        for (Indents.Move move :
                Indents.moves(lines, nearest.stream().limit(MOST_TRIES).toList())) {
            String advice = "this line is "
                    + (move.to() < move.from() ? "indented too far: remove " : "not indented far enough: add ")
                    + CountText.of(Math.abs(move.to() - move.from()), "space");
            String moved = " ".repeat(move.to()) + lines.get(move.line()).stripLeading();
            repairs.add(new Repair(move.line(), move.from(), moved, advice, false));
        }
        for (int at : nearest) {
            for (Minutes time : Minutes.in(lines.get(at))) {
                Mistake error = errors.getFirst();
                String ifMeant = (error.path().isEmpty() ? "" : error.path() + ": ") + error.message() + "; ";
                String advice = (time.isUsual() ? ifMeant : "") + time.meaning() + ": " + time.advice();
                repairs.add(new Repair(at, time.start(), time.asMilliseconds(lines.get(at)), advice, false));
            }
        }
        return repairs.stream().limit(MOST_TRIES).toList();
    }
}
