package dev.drydock.scenario.keys;

import static dev.drydock.scenario.keys.NameForms.SELECTOR;

import dev.drydock.protocol.About;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.operator.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The entries of {@code operator}. The records of {@link Task} and {@link OperatorSpec} define their keys. */
final class OperatorKeys {
    private OperatorKeys() {}

    /** The next leader is written as nodes are, or as {@code best}. */
    static final Form<Task.Transfer> SUCCESSOR = new Successor();

    static final Form<OperatorSpec> FORM = new NamedForm<>(
            "task",
            OptionForms.choice(
                            "a task of the operator",
                            "{ at: 20s, add: n6 }",
                            List.of(Timed.class, OperatorSpec.RandomTasks.class))
                    .as(read -> read instanceof Timed timed ? timed.spec() : (OperatorSpec) read, OperatorKeys::entry));

    /** A task that is due once or repeatedly: files use the same keys for both. */
    private record Timed(
            Timing timing,
            Task task,

            @About(value = "How long the task is tried before it is given up.", byDefault = "10s")
            long giveUpNanos) {

        OperatorSpec spec() {
            return timing.at().isPresent()
                    ? new OperatorSpec.Once(timing.at().get(), task, giveUpNanos)
                    : new OperatorSpec.Repeated(
                            timing.fromNanos().orElse(0),
                            timing.every().orElseThrow(),
                            timing.untilNanos(),
                            task,
                            giveUpNanos);
        }
    }

    private static Record entry(OperatorSpec spec) {
        return switch (spec) {
            case OperatorSpec.Once once -> new Timed(Timing.once(once.at()), once.task(), once.giveUpNanos());
            case OperatorSpec.Repeated each ->
                new Timed(
                        Timing.repeated(each.fromNanos(), each.every(), each.untilNanos()),
                        each.task(),
                        each.giveUpNanos());
            case OperatorSpec.RandomTasks random -> random;
        };
    }

    private static final class Successor implements Form<Task.Transfer> {
        private static final String BEST = "best";

        @Override
        public Optional<Task.Transfer> read(YamlValue value) {
            return value.text().filter(BEST::equals).isPresent()
                    ? Optional.of(new Task.Transfer(Optional.empty()))
                    : SELECTOR.read(value).map(to -> new Task.Transfer(Optional.of(to)));
        }

        @Override
        public Object print(Task.Transfer value) {
            return value.to().map(SELECTOR::print).orElse(BEST);
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return Map.of(
                    "anyOf",
                    List.of(
                            new TreeMap<>(Map.of("type", "string", "enum", List.of(BEST))),
                            SELECTOR.schema(definitions)));
        }

        @Override
        public String expected() {
            return "best, " + SELECTOR.expected();
        }
    }
}
