package dev.drydock.imports.nginx;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads nginx.conf, fragments of its {@code http} block, or the output of {@code nginx -T}. */
public final class NginxReader implements ImportReader {
    /** Only the first directive counts, because manifests and scripts can hold a configuration further down. */
    private static final Pattern START = Pattern.compile("nginx: |[a-z]\\w*+(\\s[^;{]*+)?[;{]");

    private static final Pattern TYPICAL = Pattern.compile("(?m)(^|[;{}])[ \\t]*+((events|http|stream|server)\\s*+\\{"
            + "|(upstream|location)\\s[^;{}]{1,200}\\{|(include|worker_processes|\\w{4,9}_pass)\\s[^;\\n]{1,200};)");

    @Override
    public String format() {
        return "nginx";
    }

    @Override
    public boolean recognises(InputFile file) {
        String text = file.start().replaceAll("(?m)(^|\\s)#.*|^\\d{4}/.*", "").strip();
        return START.matcher(text).lookingAt() && TYPICAL.matcher(text).find();
    }

    @Override
    public Draft read(List<InputFile> files, Load load) {
        List<Includes> trees = new ArrayList<>(files.stream().map(Includes::new).toList());
        for (int i = files.size() - 1; i >= 0; i--) {
            InputFile file = files.get(i);
            if (trees.stream().filter(tree -> tree.hasRead(file)).count() > 1) {
                trees.remove(i);
            }
        }
        List<Statement> main = new ArrayList<>();
        List<Statement> fragments = new ArrayList<>();
        for (Includes tree : trees) {
            boolean whole =
                    tree.statements().stream().anyMatch(each -> each.name().matches("http|stream|events"));
            (whole ? main : fragments).addAll(tree.statements());
        }
        Statement root = new Statement("", List.of(), main, files.getFirst().at(0));
        new Scope(root, main, null)
                .find("http")
                .map(Statement::body)
                .orElse(main)
                .addAll(fragments);
        return new Routes(root).draft();
    }
}
