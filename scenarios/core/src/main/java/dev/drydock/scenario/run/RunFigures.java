package dev.drydock.scenario.run;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.NumericKey;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.wording.Setup;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.KeyLabels;
import dev.drydock.scenario.keys.FigureKeys;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.load.FigureCheck;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Puts into a record how its figures are labelled and scaled, because reports read nothing else. */
public final class RunFigures {
    private static final String PROTOCOL = "nodes.group.protocol";

    /** A summary begins with a title if a colon follows within this many characters. */
    private static final int LONGEST_TITLE = 24;

    private RunFigures() {}

    /** Returns a run with its scenario's options and with the words that its swept keys and values declare. */
    static RunRecord added(RunRecord run, Optional<FigureOptions> set, Protocols protocols) {
        Map<String, String> declared = new TreeMap<>();
        List<NumericKey> numbers = run.setup().numbers();
        Form<?> form = numbers.isEmpty() ? null : ScenarioKeys.form(protocols);
        for (NumericKey key : numbers) {
            KeyLabels.about(form, key.key() + (key.inner().isEmpty() ? "" : "." + key.inner()))
                    .flatMap(KeyLabels::in)
                    .ifPresent(label -> declared.put(key.key(), label));
        }
        for (VariantRecord variant : run.variants()) {
            variant.settings().forEach((key, value) -> {
                String name = VariantNames.shown(value).split(" \\{", -1)[0];
                summary(key, name, protocols)
                        .ifPresent(summary -> declared.put(key + "=" + name, title(name, summary)));
            });
        }
        return set.isEmpty() && declared.isEmpty()
                ? run
                : with(run, set.orElse(FigureOptions.DEFAULTS).declaring(declared));
    }

    private static Optional<String> summary(String key, String name, Protocols protocols) {
        if (key.equals(PROTOCOL)) {
            return Optional.ofNullable(protocols.withExamples().get(name)).map(provider -> provider.summary());
        }
        return Optional.ofNullable(
                        key.endsWith(Labels.POLICY) ? protocols.policies().get(name) : null)
                .map(provider -> provider.summary());
    }

    /** Returns {@code Raft} for the summary {@code Raft: pre-vote, ...}; without such a beginning, the name in words. */
    private static String title(String name, String summary) {
        int colon = summary.indexOf(": ");
        boolean titled = colon > 0 && colon <= LONGEST_TITLE && !summary.matches("(?i)(the|an?) .*");
        String title = titled ? summary.substring(0, colon) : name.replace('-', ' ');
        return Character.toUpperCase(title.charAt(0)) + title.substring(1);
    }

    private static RunRecord with(RunRecord run, FigureOptions options) {
        return RunRecordBuilder.builder(run).figures(options).build();
    }

    /** Returns true if a setting is of a key under {@code figures}. */
    public static boolean isOfFigures(Setting setting) {
        return (setting.path() + ".").startsWith(FigureKeys.KEY + ".");
    }

    /**
     * Returns a stored run with other figures; one of an earlier release also gets the words that Drydock's own keys declare.
     *
     * @param settings of keys under {@code figures}
     * @throws dev.drydock.scenario.text.Mistakes if they are wrong, or name what the run does not have
     */
    public static RunRecord changed(RunRecord stored, List<Setting> settings) {
        RunRecord run = stored.figures() == null && !VariantNames.keys(stored).isEmpty()
                ? added(stored, Optional.empty(), Protocols.builtIn())
                : stored;
        if (settings.isEmpty()) {
            return run;
        }
        FigureOptions before = run.figures() == null ? FigureOptions.DEFAULTS : run.figures();
        String yaml = YamlPrinter.print(Map.of(FigureKeys.KEY, FigureKeys.FORM.print(before)));
        Document document = new ScenarioText(run.file(), yaml).unmodelled(settings);
        Optional<FigureOptions> read = document.root().under(FigureKeys.KEY).flatMap(FigureKeys.FORM::read);
        document.complain();
        List<Measure> measures = Variants.measures(run);
        List<String> names = measures.stream().map(Measure::name).toList();
        UnaryOperator<String> recorded = name -> Setup.of(run).measure(name, names::contains);
        new FigureCheck(
                        names,
                        name -> measures.stream()
                                .filter(measure -> measure.name().equals(recorded.apply(name)))
                                .findFirst(),
                        run.variants().stream().map(VariantRecord::settings).toList())
                .check(read.orElseThrow(), document, before.axes()::containsKey, before.names()::containsKey);
        document.complain();
        return with(run, FigureKeys.renamed(read.orElseThrow(), recorded).declaring(before.declared()));
    }
}
