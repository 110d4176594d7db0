package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Timings;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.data.DataFile;
import dev.drydock.scenario.data.RecordedLatency;
import dev.drydock.scenario.keys.DataFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads measured latency from a histogram, a log or a table. */
public final class LatencyReader implements ImportReader {
    private static final Pattern TABLE = Pattern.compile("(?i)\\.(csv|tsv|jtl)(\\.gz)?$");
    /** A plain name, or the service in one of Istio's clusters. Anything else may be an address. */
    private static final Pattern BACKEND =
            Pattern.compile("([\\w-]+)|outbound\\|\\d+\\|[\\w-]*\\|([\\w-]+)\\.[\\w-]+\\.svc\\..*");
    /** Stands for the file's name in messages, until what they quote has been removed. */
    private static final String FILE = "\u0001";
    /** From the first quoted value, or the first list of columns or labels, to the end. */
    private static final Pattern CONTENT =
            Pattern.compile("(?s)(, found |: name one of |[:,]? \\(?['\"](?!" + FILE + ")|\\{\\w+=\"|\\. If ).*");
    /** Advice about the keys of a scenario. */
    private static final Pattern KEYS = Pattern.compile("(?s): [^:]*(\\{ file:|'(unit|decimal|series|time|count):).*");

    @Override
    public String format() {
        return "latency";
    }

    @Override
    public boolean readsEachFileAlone() {
        return true;
    }

    @Override
    public boolean recognises(InputFile file) {
        return TABLE.matcher(file.path().toString()).find() || RecordedLatency.isIn(file.start());
    }

    @Override
    public Draft read(List<InputFile> files, Load load) {
        Draft draft = new Draft();
        for (InputFile file : files) {
            try {
                DataFile data = DataFiles.open(file.path(), FILE);
                add(RecordedLatency.of(data), file, draft);
                data.notes().stream()
                        .map(note -> "The fit " + withoutContent(note.meaning(), file) + ".")
                        .distinct()
                        .forEach(draft.notes()::add);
            } catch (IOException e) {
                throw file.at(0).error(String.valueOf(e.getMessage()));
            } catch (IllegalArgumentException e) {
                throw new InputException(
                        withoutContent(String.valueOf(e.getMessage()), file)
                                + ". To be imported, a file must have one metric or column of latencies, with its unit in the name, such as latency_ms");
            }
        }
        return draft;
    }

    private static void add(List<RecordedLatency> all, InputFile file, Draft draft) {
        for (int i = 0; i < all.size(); i++) {
            Matcher backend = BACKEND.matcher(all.get(i).backend());
            String name = backend.matches() ? backend.group(backend.group(1) == null ? 2 : 1) : "";
            boolean numbered =
                    all.size() > 1 && (name.isEmpty() || draft.find(name).isPresent());
            DraftService service = draft.service(numbered ? "backend-" + (i + 1) : name, file.at(0));
            service.latency(Timings.of(
                    Arrays.stream(all.get(i).nanos()).map(nanos -> nanos / 1e9).toArray()));
            all.get(i).perSecond().ifPresent(service::rate);
        }
    }

    /** The readers of data files quote what they reject, which in a log can be a secret. */
    private static String withoutContent(String message, InputFile file) {
        String reason = KEYS.matcher(message).replaceFirst("").replaceAll("'(-?\\d{1,9}([.,]\\d+)?)'", "$1");
        return CONTENT.matcher(reason)
                .replaceFirst("")
                .replace(FILE, file.path().toString());
    }
}
