package dev.drydock.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the tutorial asks its reader to do, from its first numbered section on. Every block there is one of these:
 *
 * <ul>
 *   <li>{@code yaml} that begins with {@code # NAME} is a file; with {@code # add to NAME} it is appended.
 *   <li>{@code sh} is one {@code drydock} command. It must succeed, unless it ends with {@code # exit status N}.
 *   <li>A block without a language follows each command and shows its standard output. A line {@code ...} stands for any
 *       number of lines, and lines that begin with {@code >} are typed. Wall-clock times go to standard error.
 * </ul>
 */
final class Tutorial {
    static final String LEFT_OUT = "...";

    private static final String TYPED = "> ";
    private static final Pattern FILE = Pattern.compile("# (add to )?(\\S+)\\n.*", Pattern.DOTALL);
    private static final Pattern COMMAND = Pattern.compile("drydock ([^#\\n]*?)(?: +# exit status (\\d+))?\\n");

    sealed interface Step {}

    record Save(String file, String text, boolean append) implements Step {}

    record Command(String arguments, List<String> typed, int status, List<String> shown) implements Step {}

    private Tutorial() {}

    /** Returns the steps in order, and refuses a block that would go unchecked. */
    static List<Step> steps(Page page) {
        List<Page.Block> blocks =
                new Page(page.file(), page.text().substring(page.text().indexOf("\n## 1. "))).blocks();
        List<Step> steps = new ArrayList<>();
        int next = 0;
        while (next < blocks.size()) {
            Page.Block block = blocks.get(next++);
            Matcher file = FILE.matcher(block.text());
            Matcher command = COMMAND.matcher(block.text());
            boolean outputFollows =
                    next < blocks.size() && blocks.get(next).language().isEmpty();
            if (block.language().equals("yaml") && file.matches()) {
                steps.add(new Save(file.group(2), block.text(), file.group(1) != null));
            } else if (block.language().equals("sh") && command.matches() && outputFollows) {
                steps.add(command(command, blocks.get(next++).text().lines().toList()));
            } else {
                throw new IllegalArgumentException(
                        "a block must be a named file, or one command followed by its output, not:\n" + block.text());
            }
        }
        return steps;
    }

    private static Command command(Matcher command, List<String> lines) {
        return new Command(
                command.group(1),
                lines.stream()
                        .filter(line -> line.startsWith(TYPED))
                        .map(line -> line.substring(TYPED.length()))
                        .toList(),
                command.group(2) == null ? 0 : Integer.parseInt(command.group(2)),
                lines.stream().filter(line -> !line.startsWith(TYPED)).toList());
    }
}
