package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * The result of a command, described once for both forms. The full form has all parts in the order in which they were
 * added. The short form fits the {@linkplain TextStyle#height height} of a terminal and ends with the answer.
 */
public final class Screen {
    /** Decides which parts get room on a short screen. Among equals, those that were added first do. */
    public enum Need {
        /** Always shown, at least in its shortest form. */
        ESSENTIAL,
        /** Shares the room with the essential parts. */
        MAIN,
        /** Gets the room that these leave. */
        USEFUL,
        /** Gets what is left after that. */
        EXTRA,
        /** Only in the full form. */
        NEVER
    }

    private record Claim(Part part, int count) {}

    private final TextStyle style;
    private final List<Part> parts = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();
    /** Whether the short form saves the empty lines above its ending. */
    private boolean tight;

    private String hint = "Add --full to see everything.";
    private String footnote = "";
    private UnaryOperator<String> legend = shown -> "";

    public Screen(TextStyle style) {
        this.style = style;
    }

    public TextStyle style() {
        return style;
    }

    /** Adds blocks. To fit, they lose notes and figures, then rows of tables and items, but marked rows last. */
    public Part add(Need need, List<Block> blocks) {
        Part part = add(need, text(blocks));
        int most = Shortened.longest(blocks);
        part.most = most + 1;
        part.least = Math.min(most, Shortened.FEWEST);
        part.form = count -> count > most ? part.full : text(Shortened.to(count, blocks));
        return part;
    }

    /** Adds one paragraph. */
    public Part say(Need need, String sentence) {
        return add(need, sentence.isEmpty() ? "" : text(List.of(new Block.Sentence(sentence))));
    }

    /** Adds lines that are laid out already, such as coloured ones. An empty text adds nothing. */
    public Part add(Need need, String lines) {
        Part part = new Part(need, trimmed(lines));
        parts.add(part);
        return part;
    }

    /** Replaces the line that tells how to see what the short form leaves out. */
    public void hint(String sentence) {
        hint = sentence;
    }

    /** Adds a sentence that both forms always have. In the short form it shares the line of the hint, if that has room. */
    public void footnote(String sentence) {
        footnote = sentence;
        add(Need.NEVER, faint(sentence)).joined().noted = true;
    }

    private String faint(String sentence) {
        return sentence.isEmpty() ? "" : style.faint(TextStyle.wrap(style.shown(sentence), style.width(), "")) + "\n";
    }

    /** Sets what explains the symbols in the text of a short form. That line takes its room before any row does. */
    public void legend(UnaryOperator<String> ofShown) {
        legend = ofShown;
    }

    /** Returns the text, which ends with a line break. */
    public String render() {
        if (!style.isShort()) {
            StringBuilder text = new StringBuilder();
            parts.stream().filter(part -> !part.shortOnly).forEach(part -> append(text, part.full, part.joined));
            return text.toString();
        }
        if (!grantClaims()) {
            tight = true;
            grantClaims();
        }
        for (Need need : List.of(Need.MAIN, Need.USEFUL, Need.EXTRA)) {
            parts.stream()
                    .filter(part -> part.need == need && part.count < 0)
                    .forEach(part -> tryToShow(part, part.least));
            grow(need);
        }
        return shortForm();
    }

    /** Shows the essential parts and then what is claimed, and returns true if all of that fits. */
    private boolean grantClaims() {
        parts.forEach(part -> part.show(part.need == Need.ESSENTIAL ? part.least : -1));
        boolean all = true;
        for (Claim claim : claims) {
            int count = claim.count;
            while (count >= claim.part.least && count > claim.part.count && !tryToShow(claim.part, count)) {
                count--;
                all = false;
            }
        }
        return all;
    }

    /** Lets the parts that are shown take turns at growing. */
    private void grow(Need upTo) {
        List<Part> growing = new ArrayList<>(parts.stream()
                .filter(part -> part.count >= 0 && part.need.compareTo(upTo) <= 0)
                .sorted(Comparator.comparing(part -> part.need))
                .toList());
        while (!growing.isEmpty()) {
            for (Part part : List.copyOf(growing)) {
                // The last step may need no more room, because it saves the line that counts the rest.
                if (part.count == part.most || !(tryToShow(part, part.count + 1) || tryToShow(part, part.most))) {
                    growing.remove(part);
                }
            }
        }
    }

    private boolean tryToShow(Part part, int count) {
        int before = part.count;
        String shown = part.shown;
        part.show(count);
        if (style.rows(shortForm()) <= style.height()) {
            return true;
        }
        part.count = before;
        part.shown = shown;
        return false;
    }

    private String shortForm() {
        StringBuilder text = new StringBuilder();
        parts.stream().filter(part -> part.last == 0).forEach(part -> append(text, part.shown, part.joined || tight));
        append(text, trimmed(TextStyle.wrap(style.shown(legend.apply(text.toString())), style.width(), "")), true);
        boolean cut = parts.stream().anyMatch(part -> !part.shortOnly && !part.noted && !part.shown.equals(part.full));
        String more = cut ? hint : "";
        boolean oneLine = footnote.length() + more.length() < style.width();
        append(text, oneLine ? faint((footnote + " " + more).strip()) : faint(footnote) + faint(more), true);
        StringBuilder ending = new StringBuilder();
        parts.stream()
                .filter(part -> part.last > 0)
                .sorted(Comparator.comparingInt(part -> part.last))
                .forEach(part -> append(ending, part.shown, true));
        append(text, ending.toString(), false);
        return text.toString();
    }

    private static void append(StringBuilder text, String lines, boolean joined) {
        text.append(joined || text.isEmpty() || lines.isEmpty() ? "" : "\n").append(lines);
    }

    private String text(List<Block> blocks) {
        return trimmed(BlockText.of(blocks, "", style));
    }

    private static String trimmed(String lines) {
        return lines.isBlank() ? "" : lines.stripTrailing() + "\n";
    }

    /** A piece of the result. An empty line separates it from the one before. */
    public final class Part {
        private final Need need;
        private final String full;
        private IntFunction<String> form;
        private int least;
        private int most;
        private int last;
        private boolean joined;
        private boolean shortOnly;
        /** Whether the short form has it as its footnote. */
        private boolean noted;

        private int count;
        private String shown;

        private Part(Need need, String full) {
            this.need = need;
            this.full = full;
            this.form = any -> full;
        }

        private void show(int wanted) {
            count = wanted;
            shown = wanted < 0 ? "" : trimmed(form.apply(wanted));
        }

        /**
         * Claims room for up to this count, such as of rows. Claims are met in the order in which they were made, after
         * the shortest forms of the essential parts, and before empty lines and everything else.
         */
        public Part claim(int wanted) {
            claims.add(new Claim(this, Math.clamp(wanted, least, most)));
            return this;
        }

        /** Leaves out the empty line before this part. */
        public Part joined() {
            joined = true;
            return this;
        }

        /** Moves this part to the end of the short form. Such parts follow each other without empty lines. */
        public Part last() {
            return last(1);
        }

        /** Like the other method, with a place from 1 among the last parts. */
        public Part last(int place) {
            last = place;
            return this;
        }

        /** Leaves this part out of the full form. */
        public Part shortOnly() {
            shortOnly = true;
            return this;
        }

        /** Gives the short form other blocks, which are shortened further as needed. */
        public Part shortly(List<Block> blocks) {
            int longest = Shortened.longest(blocks);
            return shortly(
                    Math.min(longest, Shortened.FEWEST),
                    longest + 1,
                    rows -> text(rows > longest ? blocks : Shortened.to(rows, blocks)));
        }

        /** Gives the short form other lines. */
        public Part shortly(String lines) {
            return shortly(0, 0, any -> lines);
        }

        /** Gives the short form lines for a count, such as of rows; it takes the highest count that fits. */
        public Part shortly(int lowest, int highest, IntFunction<String> lines) {
            least = Math.min(lowest, highest);
            most = highest;
            form = lines;
            return this;
        }
    }
}
