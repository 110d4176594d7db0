package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Timings;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.data.DataFault;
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

    private static final String USUAL = "the file must be a histogram, a log, or a table such as timestamp,latency_ms";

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
                DataFile data = DataFiles.open(file.path(), file.path().toString());
                add(latencies(data, file, load), file, draft);
                data.notes().stream()
                        .map(note -> "The fit " + note.meaning() + ".")
                        .distinct()
                        .forEach(draft.notes()::add);
                if (data.lacksUnit()) {
                    draft.notes().add("If the bounds are not seconds, give their unit, as in --unit ms.");
                }
            } catch (IOException e) {
                throw file.at(0).error(String.valueOf(e.getMessage()));
            } catch (DataFault e) {
                throw file.at(e.line()).error(e.reason().orElse(USUAL));
            } catch (InputException e) {
                throw e;
            } catch (IllegalArgumentException e) {
                // Its message may quote the file.
                throw file.at(0).error(USUAL);
            }
        }
        return draft;
    }

    private static List<RecordedLatency> latencies(DataFile data, InputFile file, Load load) {
        try {
            return RecordedLatency.of(data, load.unit(), !load.hasRate());
        } catch (DataFault e) {
            throw file.at(e.line())
                    .error(e.reason().orElse(USUAL)
                            + (data.lacksUnit()
                                    ? ": add --unit ms if they are milliseconds, or else s, us or ns"
                                    : ""));
        }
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
}
