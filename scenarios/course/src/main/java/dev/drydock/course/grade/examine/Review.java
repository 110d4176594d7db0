package dev.drydock.course.grade.examine;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.LabOptions;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Places;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.Start;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.UnreadableFile;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the mistakes in a rubric that would cost every student points. It needs no submission, so it cannot know the
 * laws and options of a provider that the students write.
 */
public final class Review {
    private final Points points;
    private final Places places;
    private final Consumer<Path> named;
    private final List<ProtocolProvider<?, ?, ?>> providers = new ArrayList<>();

    private Review(Points points, Places places, Consumer<Path> named) {
        this.named = named;
        this.points = points;
        this.places = places;
    }

    /**
     * Reads a rubric, and the scenarios and scripts that it names.
     *
     * @throws Mistakes with every error, at its line in the rubric
     */
    public static Points read(Path file) {
        return read(file, any -> {});
    }

    /** Like the other method, and names each file that the checks need before it is read, whether it exists or not. */
    public static Points read(Path file, Consumer<Path> named) {
        return Points.read(file, (points, places) -> new Review(points, places, named).run(), named);
    }

    private void run() {
        points.providers().forEach(this::load);
        for (Check check : points.checks()) {
            switch (check.method()) {
                case Method.Scenario scenario ->
                    scenario(scenario.file(), places.of(check, "scenario", scenario.file()));
                case Method.Script script -> script(script.file(), places.of(check, "script", script.file()));
                default -> protocol().ifPresent(provider -> withProtocol(check, provider));
            }
        }
    }

    private void load(String type) {
        YamlValue place = places.of("providers", type);
        if (StudentClasses.isOurs(type)) {
            try {
                ProtocolProvider<?, ?, ?> provider = Class.forName(type)
                        .asSubclass(ProtocolProvider.class)
                        .getConstructor()
                        .newInstance();
                providers.add(new Unbuilt<>(provider));
            } catch (ReflectiveOperationException | ClassCastException unfit) {
                place.mistake("must be a ProtocolProvider with a public constructor without arguments");
            }
        } else if (type.contains(".")) {
            place.mistake("Drydock has no class " + type + "; a student's class is named without a package");
        }
    }

    private boolean knowsAllProviders() {
        return providers.size() == points.providers().size();
    }

    private Optional<ProtocolProvider<?, ?, ?>> protocol() {
        try {
            return points.protocol().isEmpty() || providers.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Bench.named(points.protocol(), providers));
        } catch (InputException unknown) {
            return knowsAllProviders()
                    ? places.of("protocol", points.protocol()).mistake(unknown.getMessage())
                    : Optional.empty();
        }
    }

    private void scenario(String file, YamlValue place) {
        try {
            ScenarioText read = ScenarioText.read(points.beside(file));
            ScenarioText text = new ScenarioText(read.name(), read.text(), (name, kind) -> {
                Path path = read.files().locate(name, kind);
                if (kind != ScenarioFiles.Kind.PROGRAM) {
                    named.accept(path);
                }
                return path;
            });
            if (knowsAllProviders()) {
                ScenarioCheck.requireExpectations(
                        file, ScenarioRun.of(text, List.of(), Bench.with(Protocols.builtIn(), providers)));
            }
        } catch (Mistakes wrong) {
            // The student's program takes the place of the scenario's.
            wrong.all().stream()
                    .filter(each -> !each.path().matches("nodes\\.program\\.(run|folder|files).*"))
                    .forEach(each -> place.mistake(each.headline()));
        } catch (InputException wrong) {
            place.mistake(wrong.getMessage());
        }
    }

    private void script(String file, YamlValue place) {
        try {
            Lesson script = Lesson.read(TextFile.read(points.beside(file), Scripts.LARGEST));
            if (!script.isRegression()) {
                throw new InputException("it must have the line '# regression: INVARIANT' before its first command");
            }
            ProtocolProvider<?, ?, ?> provider = null;
            for (Passage command : script.chapter(1).commands()) {
                List<String> words = List.of(command.command().split("\\s+", -1));
                if (command.command().matches("protocol\\s+\\S+") && knowsAllProviders()) {
                    provider = Bench.named(words.get(1), providers);
                } else if (provider != null && command.command().matches("group\\s+\\d{1,4}(\\s.*)?")) {
                    spec(provider, Integer.parseInt(words.get(1)), words.subList(2, words.size()));
                }
            }
        } catch (UnreadableFile | InputException wrong) {
            place.mistake(file + ": " + wrong.getMessage());
        }
    }

    private <S, M extends Message, O extends Record> void withProtocol(
            Check check, ProtocolProvider<S, M, O> provider) {
        for (int members : sizes(check)) {
            Optional<String> refusal = refusal(provider, members, check.options());
            if (refusal.isPresent()) {
                check.options().stream()
                        .filter(word -> !refusal.equals(refusal(provider, members, without(check.options(), word))))
                        .findFirst()
                        .map(word -> places.of(check, "options", word))
                        .orElse(places.of(check))
                        .mistake(refusal.get());
                return;
            }
        }
        ProtocolSpec<S, M, O> spec = spec(provider, sizes(check).getFirst(), check.options());
        for (String law : check.laws()) {
            Bench.unknownLaw(spec.provider(), law)
                    .or(() -> lacking(check, provider, spec.options(), law)
                            .map(option -> "this check switches " + law
                                    + " off, so no submission could pass it; it needs " + option))
                    .ifPresent(places.of(check, "laws", law)::mistake);
        }
        if (check.method() instanceof Method.Contract contract) {
            Contracts.unknown(spec, contract).ifPresent(places.of(check, "contract", contract.name())::mistake);
        } else if (check.method() instanceof Method.Searches searches
                && check.laws().isEmpty()
                && !searches.sampled().isEmpty()) {
            lacking(check, provider, spec.options(), ClientLaws.WRITES)
                    .ifPresent(option -> places.of(check)
                            .mistake(
                                    "schedules without 'laws' pass only if a write is acknowledged; name the invariants, or set "
                                            + option));
        }
    }

    private static List<String> without(List<String> words, String word) {
        return words.stream().filter(other -> !other.equals(word)).toList();
    }

    private static List<Integer> sizes(Check check) {
        return check.method() instanceof Method.Searches searches
                ? Stream.concat(
                                searches.complete().stream().map(Method.Complete::members),
                                searches.sampled().stream().map(Method.Sampled::members))
                        .flatMap(own -> (own.isEmpty() ? check.members() : own).stream())
                        .distinct()
                        .toList()
                : check.members();
    }

    private static <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> spec(
            ProtocolProvider<S, M, O> provider, int members, List<String> options) {
        ProtocolSpec<S, M, O> spec = GroupOptions.read(provider, members, options);
        provider.create(spec.options());
        return spec;
    }

    private static Optional<String> refusal(ProtocolProvider<?, ?, ?> provider, int members, List<String> options) {
        try {
            spec(provider, members, options);
            return Optional.empty();
        } catch (InputException wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    /** Returns what a check must have for a law to check anything; empty if it has that. */
    private static <O extends Record> Optional<String> lacking(
            Check check, ProtocolProvider<?, ?, O> provider, O options, String law) {
        if (law.equals(FairEnding.LAW)
                && check.method() instanceof Method.Searches searches
                && searches.sampled().stream().noneMatch(Method.Sampled::progress)
                && searches.complete().stream()
                        .noneMatch(search ->
                                search.bounds().apply(provider.searchBounds()).has(SearchBounds.Switch.PROGRESS))) {
            return Optional.of("'progress: true' in a search");
        }
        return ((Unbuilt<?, ?, O>) provider).lab.flatMap(lab -> lab.lackingFor(law, options));
    }

    /** A provider without the student's classes. Reading options creates the protocol, so it creates one that cannot run. */
    private static final class Unbuilt<S, M extends Message, O extends Record> extends ForwardingProvider<S, M, O> {
        private final Optional<LabOptions<O>> lab;

        @SuppressWarnings("unchecked") // A provider has one type of options.
        Unbuilt(ProtocolProvider<S, M, O> provider) {
            super(provider);
            lab = provider instanceof LabOptions<?> own ? Optional.of((LabOptions<O>) own) : Optional.empty();
        }

        @Override
        public Protocol<S, M> create(O options) {
            lab.ifPresent(own -> own.checkOptions(options));
            return new Protocol<>() {
                @Override
                public S start(Start start, Effects<M> effects) {
                    throw new IllegalStateException("a review runs no protocol");
                }

                @Override
                public S step(S state, Input<M> input, Effects<M> effects) {
                    throw new IllegalStateException("a review runs no protocol");
                }
            };
        }
    }
}
