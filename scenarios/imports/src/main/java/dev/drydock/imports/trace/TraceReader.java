package dev.drydock.imports.trace;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Place;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.scenario.data.Pauses;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Reads traces in the JSON of OTLP or Jaeger. The spans of a trace may be in any order, and in any of the files. */
public final class TraceReader implements ImportReader {
    private static final Pattern JSON = Pattern.compile("\\s*+[\\[{]");
    private static final Pattern KEY = Pattern.compile("\"(resourceSpans|batches|spans)\"\\s*+:\\s*+\\[");

    private static final Pattern ZIPKIN = Pattern.compile("\"localEndpoint\"\\s*+:\\s*+\\{");

    @Override
    public String format() {
        return "traces";
    }

    @Override
    public boolean recognises(InputFile file) {
        return JSON.matcher(file.start()).lookingAt()
                && (KEY.matcher(file.start()).find()
                        || ZIPKIN.matcher(file.start()).find());
    }

    /** Without a sampling rate, the rates of the draft are only proportions. Its first service is the main entry. */
    @Override
    public Draft read(List<InputFile> files, Load load) {
        Spans spans = new Spans();
        for (InputFile file : files) {
            if (ZIPKIN.matcher(file.start()).find()) {
                throw file.at(0)
                        .error(
                                "traces must be JSON of OTLP or Jaeger, not of Zipkin: export them in one of those formats");
            }
            SpanJson.read(file, spans);
        }
        Place place = files.getFirst().at(0);
        List<Request> entries = Requests.find(spans);
        if (entries.isEmpty()) {
            throw place.error("traces must have a root span with a start and an end, but there is none among "
                    + CountText.grouped(spans.size, "span") + ": export whole traces");
        }
        if (load.sampling().isEmpty() && !load.hasRate()) {
            throw place.error("traces need their sampling rate: add --sampling 1% (100% if every request was traced),"
                    + " or give the real load, as in --rate 200/s");
        }
        long[] starts =
                entries.stream().mapToLong(entry -> entry.start).sorted().toArray();
        long period = starts[starts.length - 1] - starts[0];
        if (period == 0 && !load.hasRate()) {
            throw place.error(
                    "a rate needs traces from at least two moments: export more, or give it, as in --rate 200/s");
        }
        Draft draft = new Draft();
        draft.notes()
                .add("Read " + CountText.grouped(spans.size, "span") + " of "
                        + CountText.grouped(starts.length, "request")
                        + (period == 0 ? "." : " in " + TimeText.rounded((double) period) + "."));
        if (!load.hasRate()) {
            notePause(entries, starts[0], period, draft);
        }
        for (Flaw flaw : Flaw.values()) {
            note(flaw, spans, draft);
        }
        double seconds = period == 0 ? 1 : period / 1e9 * starts.length / (starts.length - 1);
        new TracedSystem(spans, entries)
                .describe(draft, place, period, seconds, load.sampling().orElse(1));
        return draft;
    }

    /** Notes a pause of an entry that is too long for chance, as between two exports. */
    private static void notePause(List<Request> entries, long first, long period, Draft draft) {
        Map<String, LongStream.Builder> starts = new TreeMap<>();
        entries.forEach(entry -> starts.computeIfAbsent(
                        entry.service.name, any -> LongStream.builder().add(0).add(period))
                .add(entry.start - first));
        starts.forEach((service, own) -> {
            double pause = Pauses.total(own.build().sorted().toArray());
            if (pause > Pauses.NOTED * (double) period) {
                draft.notes()
                        .add("No trace starts for " + TimeText.rounded(pause) + " at " + service
                                + ", so its rate may be too low; --rate sets it.");
            }
        });
    }

    private static void note(Flaw flaw, Spans spans, Draft draft) {
        List<TracedService> affected = spans.services.values().stream()
                .filter(service -> service.flaws.containsKey(flaw))
                .toList();
        if (!affected.isEmpty()) {
            draft.notes()
                    .add(affected.stream()
                            .map(service -> CountText.grouped(service.flaws.get(flaw)) + " of " + service.name)
                            .collect(Collectors.joining(", ", flaw.words + ": ", ".")));
        }
    }
}
