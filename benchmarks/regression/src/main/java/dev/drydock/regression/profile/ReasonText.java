package dev.drydock.regression.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the methods that made a benchmark worse. */
final class ReasonText {
    private static final String BECAUSE = "because  ";
    private static final String GAP = "  ";
    private static final int MOST = 3;

    /** Line width, which leaves space for the indentation in a terminal of 80 columns. */
    private static final int WIDTH = 74;

    private final AmountPair amounts;
    private final String operation;
    private final BuildClasses before;
    private final BuildClasses after;

    /**
     * @param operation unit of the amounts, such as {@code per operation}
     */
    ReasonText(AmountPair amounts, String operation, BuildClasses before, BuildClasses after) {
        this.amounts = amounts;
        this.operation = operation;
        this.before = before;
        this.after = after;
    }

    private record Line(String method, String change, String detail) {}

    /** Returns a few lines about the methods that changed most; empty if there are none. */
    List<String> of(ProfileComparison comparison) {
        List<MethodChange> unused = new ArrayList<>(comparison.unused());
        List<Line> lines = new ArrayList<>();
        for (MethodChange change : comparison.worse().stream().limit(MOST).toList()) {
            Optional<MethodChange> replaced =
                    unused.stream().filter(old -> replaces(change, old)).findFirst();
            replaced.ifPresent(unused::remove);
            lines.add(line(change, replaced));
        }
        if (!lines.isEmpty() && lines.size() < MOST && !unused.isEmpty()) {
            MethodChange old = unused.getFirst();
            String state = after.has(old.method()) ? "unused" : "gone";
            lines.add(new Line(
                    old.method().toString(),
                    "is " + state + "; it " + took() + amounts.withUnit(old.before(), 0) + " " + operation,
                    ""));
        }
        return layout(lines);
    }

    /** Returns true if a method seems to replace another one: it has the same name, or is in the same class. */
    private static boolean replaces(MethodChange change, MethodChange old) {
        return change.before() == 0
                && (change.method().type().equals(old.method().type())
                        || change.method().name().equals(old.method().name()));
    }

    private Line line(MethodChange change, Optional<MethodChange> replaced) {
        String now = (amounts == AmountPair.BYTES ? "allocates " : "takes ")
                + amounts.withUnit(change.after(), change.before()) + " " + operation;
        String text;
        if (replaced.isPresent()) {
            text = now + "; " + replaced.get().method() + " " + took()
                    + amounts.withUnit(replaced.get().before(), change.after());
        } else if (change.before() == 0 && !before.has(change.method())) {
            text = "is new, and " + now;
        } else {
            text = now + " instead of " + amounts.withUnit(change.before(), change.after());
        }
        return new Line(change.method().toString(), text, detail(change));
    }

    private String took() {
        return amounts == AmountPair.BYTES ? "allocated " : "took ";
    }

    private String detail(MethodChange change) {
        if (change.detail().isEmpty()) {
            return "";
        }
        String what = amounts == AmountPair.BYTES ? "for " : "in ";
        return "(" + what + change.detail() + (change.detailBefore().isEmpty() ? "" : ", was " + change.detailBefore())
                + ")";
    }

    private static List<String> layout(List<Line> lines) {
        int width =
                lines.stream().mapToInt(line -> line.method().length()).max().orElse(0);
        List<String> text = new ArrayList<>();
        for (Line line : lines) {
            String start = text.isEmpty() ? BECAUSE : " ".repeat(BECAUSE.length());
            String whole =
                    start + line.method() + " ".repeat(width - line.method().length()) + GAP + line.change();
            if (whole.length() > WIDTH) {
                text.add(start + line.method());
                whole = " ".repeat(BECAUSE.length() + GAP.length()) + line.change();
            }
            if (whole.length() + 1 + line.detail().length() <= WIDTH
                    || line.detail().isEmpty()) {
                text.add((whole + " " + line.detail()).stripTrailing());
            } else {
                text.add(whole);
                text.add(" ".repeat(BECAUSE.length() + GAP.length()) + line.detail());
            }
        }
        return text;
    }
}
