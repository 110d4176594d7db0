package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Section;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;

/** Renders blocks for a terminal. */
public final class BlockText {
    private static final String NESTED = "    ";

    private final TextStyle style;
    private final boolean wholeTables;
    private final StringBuilder text = new StringBuilder();

    private BlockText(TextStyle style, boolean wholeTables) {
        this.wholeTables = wholeTables;
        this.style = style;
    }

    /** Returns a section, which ends with an empty line; nothing if a terminal shows none of its blocks. */
    public static String of(Section section, TextStyle style) {
        List<Block> blocks = titled(section);
        return blocks.isEmpty() ? "" : of(blocks, "", style) + "\n";
    }

    /** Returns the blocks of a section that a terminal shows, after its title unless they begin with a heading. */
    public static List<Block> titled(Section section) {
        List<Block> blocks = new ArrayList<>(shown(section.blocks()));
        if (!blocks.isEmpty() && !(blocks.getFirst() instanceof Block.Heading)) {
            blocks.addFirst(new Block.Heading(section.title()));
        }
        return blocks;
    }

    /**
     * Returns blocks, which end with a line break.
     *
     * @param inset blanks before tables, items and code, which set them off from the sentences
     */
    public static String of(List<Block> blocks, String inset, TextStyle style) {
        return new BlockText(style, false).render(blocks, inset);
    }

    /** Like the other method, for a pipe or a file: tables keep all their columns side by side, however wide they are. */
    public static String withWholeTables(List<Block> blocks, String inset, TextStyle style) {
        return new BlockText(style, true).render(blocks, inset);
    }

    private String render(List<Block> blocks, String inset) {
        Block before = null;
        for (Block block : shown(blocks)) {
            if (before != null && !belongsTo(before, block)) {
                text.append('\n');
            }
            add(block, "", inset);
            before = block;
        }
        return text.toString();
    }

    private static List<Block> shown(List<Block> blocks) {
        return blocks.stream().filter(block -> !(block instanceof Block.More)).toList();
    }

    /** True if no empty line separates two blocks. */
    private static boolean belongsTo(Block before, Block next) {
        return switch (next) {
            case Block.Heading heading -> false;
            case Block.Note note -> !(before instanceof Block.Item);
            case Block.Code code -> true;
            default ->
                before instanceof Block.Heading
                        || before instanceof Block.Code
                        || (before instanceof Block.Item item
                                && item.blocks().stream().noneMatch(each -> each instanceof Block.Sentence));
        };
    }

    private void add(Block block, String indent, String inset) {
        int width = style.width() - indent.length();
        switch (block) {
            case Block.Heading heading ->
                wrapped(heading.text(), width, "").lines().forEach(each -> line(indent + style.bold(each)));
            case Block.Sentence sentence -> line(indent + wrapped(sentence.text(), width, indent));
            case Block.Note note -> line(indent + wrapped(note.text(), width - 2, indent + "  "));
            case Block.Code code -> line(indent + inset + style.shown(code.text()));
            case Block.Table table -> {
                TableText laid = new TableText(table, indent + inset, style);
                text.append(wholeTables ? laid.whole() : laid.fitted());
            }
            case Block.Figure figure -> FigureSketch.of(figure, style).forEach(each -> add(each, indent, inset));
            case Block.Item item -> {
                String hanging = indent + inset + "  ";
                line(indent + inset + wrapped(item.heading(), style.width() - hanging.length(), hanging));
                item.blocks().forEach(each -> add(each, indent + inset + NESTED, ""));
            }
            case Block.More more -> {}
        }
    }

    private String wrapped(String words, int width, String indent) {
        return TextStyle.wrap(style.shown(words), width, indent);
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
