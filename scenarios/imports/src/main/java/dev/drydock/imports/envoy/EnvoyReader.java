package dev.drydock.imports.envoy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads Envoy's bootstrap files, of API version 3 or 2. */
public final class EnvoyReader implements ImportReader {
    private static final Pattern TOP = Pattern.compile("(?m)(^ {0,2}|\")(static|dynamic)(_r|R)esources\"? ?:");

    @Override
    public String format() {
        return "Envoy";
    }

    @Override
    public boolean recognises(InputFile file) {
        return TOP.matcher(file.start()).find();
    }

    @Override
    public Draft read(List<InputFile> files, Load load) {
        Draft draft = new Draft();
        for (InputFile file : files) {
            for (YamlValue root : EnvoyFiles.documents(file, draft)) {
                new Bootstrap(draft)
                        .read(new Field(file.path().toString(), "bootstrap", root.place(), Optional.of(root)));
            }
        }
        if (draft.services().isEmpty()) {
            throw files.getFirst()
                    .at(0)
                    .error("static_resources must have a cluster for an HTTP route or a tcp_proxy;"
                            + " if yours come from xDS, copy them there");
        }
        return draft;
    }
}
