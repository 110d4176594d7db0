package dev.drydock.imports.envoy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Place;
import dev.drydock.imports.draft.Source;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Upstream;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import java.util.List;

/** Connects the fields of Envoy and Istio to imported files and to drafts. */
final class EnvoyFiles {
    private EnvoyFiles() {}

    /** Returns the documents of a file. An error is cut short before it quotes the file. */
    static List<YamlValue> documents(InputFile file, Draft draft) {
        String text = file.text(ScenarioText.LARGEST_BYTES);
        try {
            String yaml = text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
            List<Document> documents = new ScenarioText(file.path().toString(), yaml).documents();
            documents.forEach(document -> listDuplicates(document, file, draft));
            return documents.stream()
                    .map(Document::root)
                    .filter(root -> !root.isNothing())
                    .toList();
        } catch (Mistakes e) {
            Mistake first = e.all().getFirst();
            throw file.at(first.line())
                    .error("not valid YAML or JSON: "
                            + first.message().split("[:;]", 2)[0].replaceAll("(['\"]).{2,}\\1|[*&]\\S+", "..."));
        }
    }

    /** Accepts duplicate keys, which are common in real files. */
    private static void listDuplicates(Document document, InputFile file, Draft draft) {
        try {
            document.complain();
        } catch (Mistakes e) {
            e.all()
                    .forEach(each ->
                            draft.ignored().add(new Ignored("duplicate key", file.at(each.line()), "the last")));
        }
    }

    static Place place(Field field) {
        return new Place(field.file(), field.place().line());
    }

    static Ignored ignored(Field field) {
        return new Ignored(field.name(), place(field));
    }

    static void copy(Upstream from, DraftService to) {
        from.values()
                .forEach((key, yaml) ->
                        to.settings().set(key, yaml, Source.of(from.source(key).map(EnvoyFiles::place))));
        from.gaps()
                .forEach(gap -> to.ignored().add(new Ignored(gap.field().name(), place(gap.field()), gap.instead())));
    }
}
