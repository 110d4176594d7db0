package dev.drydock.imports;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.imports.envoy.EnvoyReader;
import dev.drydock.imports.envoy.IstioReader;
import dev.drydock.imports.fit.Fit;
import dev.drydock.imports.fit.LatencyReader;
import dev.drydock.imports.haproxy.HaproxyReader;
import dev.drydock.imports.nginx.NginxReader;
import dev.drydock.imports.trace.TraceReader;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlKind;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns configurations of proxies, traces and measured latency into one scenario. */
public final class Importer {
    private static final ImportReader ISTIO = new IstioReader();

    /** Proxies, then traces, then latency. A file belongs to the first that recognises it. */
    private static final List<ImportReader> READERS = List.of(
            new HaproxyReader(), new NginxReader(), new EnvoyReader(), ISTIO, new TraceReader(), new LatencyReader());

    /** Manifests and Compose files can embed the configuration of a proxy, so they are recognised first. */
    private static final Pattern MANIFEST = Pattern.compile(
            "(?m)^(- )?['\"]?(apiVersion|kind|services|configs|scenario|x-[\\w-]+)['\"]? ?:|\"apiVersion\" ?:|^[{ \\t]{1,4}\"services\" ?:");

    /** Keys that even a broken Compose file or manifest is likely to have. */
    private static final Pattern WORKLOAD = Pattern.compile(
            "(?m)(^|[{,])[ \\t]*+['\"]?(services|image|build|include|volumes|networks|apiVersion)['\"]? ?:");

    private Importer() {}

    /**
     * An imported scenario.
     *
     * @param formats of the files, by their names
     * @param text of the scenario file
     */
    public record Result(Map<String, String> formats, Draft draft, String text, Scenario scenario) {}

    /** Returns the name of a file's format; empty for manifests, Compose files and unknown files. */
    public static Optional<String> formatOf(Path file) {
        return readerOf(InputFile.of(file)).map(ImportReader::format);
    }

    /** Returns true for manifests with Istio's objects, which {@link #read} imports without their workloads. */
    public static boolean hasMesh(Path file) {
        return ISTIO.recognises(InputFile.of(file));
    }

    /** Refuses a file that no reader accepted, unless the reader of manifests can say better what is wrong with it. */
    public static void refuseUnknown(Path path) {
        InputFile file = InputFile.of(path);
        if (!file.start().isBlank()
                && !path.toString().matches("(?i).*compose[^/]*\\.ya?ml")
                && !MANIFEST.matcher(file.start()).find()
                && !WORKLOAD.matcher(file.start()).find()
                && YamlKind.inPlaceOfManifest(new ScenarioText(path.toString(), file.start()))
                        .filter(kind -> kind != YamlKind.TABLE_OF_VALUES && kind != YamlKind.PROXY)
                        .isEmpty()) {
            throw unknown(file);
        }
    }

    private static Optional<ImportReader> readerOf(InputFile file) {
        return file.start().isBlank() || MANIFEST.matcher(file.start()).find()
                ? Optional.empty()
                : READERS.stream()
                        .filter(reader -> !reader.equals(ISTIO) && reader.recognises(file))
                        .findFirst();
    }

    /** Imports files. Throws an {@link InputException} if a file or a choice is wrong, or they do not make a valid scenario. */
    public static Result read(List<Path> paths, ImportChoices choices) {
        ImportReader.Load load = new ImportReader.Load(
                choices.sampling().map(Facts::sampling).orElse(OptionalDouble.empty()),
                !choices.rates().isEmpty(),
                choices.variables(),
                choices.unit().map(Facts::unit));
        Map<InputFile, ImportReader> files = new LinkedHashMap<>();
        paths.stream()
                .map(InputFile::of)
                .forEach(file -> files.put(
                        file,
                        readerOf(file)
                                .or(() -> Optional.of(ISTIO).filter(istio -> istio.recognises(file)))
                                .orElseThrow(() -> unknown(file))));
        Join join = new Join(choices.joins());
        for (ImportReader reader : READERS) {
            List<InputFile> own = files.keySet().stream()
                    .filter(file -> files.get(file).equals(reader))
                    .toList();
            if (reader.readsEachFileAlone()) {
                own.forEach(file -> join.add(reader.read(List.of(file), load)));
            } else if (!own.isEmpty()) {
                join.add(reader.read(own, load));
            }
        }
        Draft draft = join.whole();
        Map<String, String> formats = new LinkedHashMap<>();
        files.forEach((file, reader) -> formats.put(file.path().toString(), reader.format()));
        String title = paths.stream()
                .limit(3)
                .map(path -> String.valueOf(path.getFileName()))
                .collect(Collectors.joining(", "));
        if (draft.services().isEmpty()) {
            throw new InputException((title + " must have a service with servers, but none was found. "
                            + String.join(" ", draft.notes()))
                    .strip());
        }
        draft.settings()
                .set(
                        "scenario",
                        Settings.quoted("Imported from " + title + (paths.size() > 3 ? " and more" : "")),
                        Source.MEASURED);
        if (load.sampling().isPresent() && files.values().stream().noneMatch(TraceReader.class::isInstance)) {
            throw new InputException("--sampling applies only to traces: remove it, or give the load with --rate");
        }
        if (load.unit().isPresent() && files.values().stream().noneMatch(LatencyReader.class::isInstance)) {
            throw new InputException("--unit applies only to histograms, logs and tables: remove it");
        }
        Facts.only(draft, choices.only());
        Facts.rates(draft, choices);
        draft.services().stream()
                .max(Comparator.comparing((DraftService each) -> !draft.isCalled(each))
                        .thenComparingDouble(each -> each.rate().orElse(0))
                        .thenComparing(each -> each.servers().size() > 1))
                .ifPresent(draft::putFirst);
        Guesses.structure(draft);
        Facts.settings(draft, choices.settings());
        try {
            Guesses.load(draft, choices.only().isEmpty());
            Fit.apply(draft, load.sampling().orElse(0) == 1);
            // What concerns all services is listed once.
            draft.services().stream()
                    .max(Comparator.comparing(each -> each.settings().has("proxy")))
                    .orElseThrow()
                    .ignored()
                    .addAll(draft.ignored());
            String text = DraftText.shortest(draft);
            return new Result(
                    formats,
                    draft,
                    text,
                    DraftText.LOADER
                            .load(new ScenarioText("import", text), List.of())
                            .scenario());
        } catch (Mistakes e) {
            throw invalid(e.all().getFirst(), draft);
        }
    }

    private static InputException unknown(InputFile file) {
        if (file.start().isBlank() && file.text(ScenarioText.LARGEST_BYTES).isBlank()) {
            return file.at(0).error("the file is empty");
        }
        return file.at(0)
                .error(
                        MANIFEST.matcher(file.start()).find()
                                ? "manifests, Compose files and scenarios cannot be combined with proxies, traces or latency; import them separately, and copy traffic and work from one scenario into the other"
                                : "it must be a configuration of HAProxy, nginx or Envoy, traces (JSON of OTLP or Jaeger), a histogram, a log, a table (.csv or .tsv), a Compose file or a Kubernetes manifest, but looks like none of them");
    }

    /** Points to where the value came from, because the user has not seen the scenario. */
    private static InputException invalid(Mistake mistake, Draft draft) {
        String[] steps = (mistake.path() + "..").split("\\.", 3);
        String key = steps[2].replaceAll("\\.+$", "");
        String origin = draft.find(steps[1])
                .map(service -> service.settings().isGiven(key)
                        ? "--set "
                        : service.settings()
                                        .get(key)
                                        .map(Settings.Value::source)
                                        .filter(source -> source.kind() == Source.Kind.FILE)
                                        .map(Source::detail)
                                        .orElse(service.place().toString())
                                + ": cannot be simulated: ")
                .orElse(draft.settings().isGiven(steps[0]) ? "--set " : "the files cannot be simulated: ");
        return new InputException(origin + (mistake.path().isEmpty() ? "" : mistake.path() + ": ") + mistake.message());
    }
}
