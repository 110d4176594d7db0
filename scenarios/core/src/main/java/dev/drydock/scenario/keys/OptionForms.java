package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.ChoiceForm.Alternative.WORD;
import static dev.drydock.scenario.form.DeferredForm.deferred;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.balance.CallerFactory;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.scenario.ContainerValues;
import dev.drydock.scenario.ContainerValues.PodManagement;
import dev.drydock.scenario.DeployedFiles;
import dev.drydock.scenario.ProbeValues;
import dev.drydock.scenario.ReadyValues;
import dev.drydock.scenario.TimeShape;
import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.ChoiceForm.Alternative;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.form.RangedForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.program.ProgramCommand;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.machine.MachineFault;
import dev.drydock.sim.machine.MachineSelector;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.operator.Task;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.Noise;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServerSelector;
import dev.drydock.sim.service.spec.TextOption;
import dev.drydock.sim.workload.ArrivalSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the forms of record components from their types, units and ranges. */
final class OptionForms {
    private static final Form<Duration> TIME = Forms.DURATION.as(Duration::ofNanos, Duration::toNanos);

    /**
     * The forms of types that files write in another way than by their components. Suppliers, because these forms may
     * themselves be derived here.
     */
    private static final Map<Class<?>, Supplier<Form<?>>> OWN = Map.ofEntries(
            own(Distribution.class, () -> TimeForms.DISTRIBUTION),
            own(TimeShape.Empirical.class, EmpiricalForm::new),
            own(ArrivalSpec.class, () -> ArrivalKeys.FORM),
            own(ArrivalSpec.Trace.class, TraceForm::new),
            own(Noise.Speeds.class, MeasuredSpeedsForm::new),
            own(ProgramCommand.class, ProgramCommandForm::new),
            own(CallerFactory.class, () -> new NamedForm<>("caller", OptionKeys.of(CallerOptions.class))),
            own(CallSpec.class, () -> new NamedForm<>("call", OptionKeys.of(CallSpec.class))),
            own(NodeId.class, () -> NameForms.NODE),
            own(NodeSelector.class, () -> NameForms.SELECTOR),
            own(Place.class, () -> NameForms.PLACE),
            own(LinkSpec.class, () -> NetworkKeys.LINK),
            own(Topology.class, () -> NetworkKeys.TOPOLOGY),
            own(RandomFault.class, () -> FaultKeys.RANDOM),
            own(Task.Transfer.class, () -> OperatorKeys.SUCCESSOR),
            own(ServerSelector.class, () -> ServerFaultKeys.SERVERS),
            own(ServerFault.class, () -> ServerFaultKeys.FORM),
            own(MachineFault.class, () -> MachineKeys.FAULT),
            own(MachineSelector.class, () -> MachineKeys.SELECTOR),
            own(Taint.Effect.class, () -> TaintEffects.FORM),
            own(DeployedFiles.class, () -> ChangeKeys.FILES),
            own(ContainerValues.class, () -> ContainerKeys.FORM),
            own(ReadyValues.class, () -> ProbeKeys.READY),
            own(ProbeValues.Probe.class, () -> ProbeKeys.PROBE),
            own(PodManagement.class, () -> TermKeys.POD_MANAGEMENT),
            own(ImageSpec.class, () -> ContainerKeys.IMAGE),
            own(RestartPolicy.class, () -> ContainerKeys.RESTART),
            own(Dependency.class, () -> TermKeys.DEPENDENCY),
            own(KubeTerms.IntOrPercent.class, () -> PodCounts.FORM),
            own(QueueTarget.MetricType.class, () -> TermKeys.METRIC_TYPE),
            own(TermKeys.Utilisation.class, () -> TermKeys.UTILISATION),
            own(KubeTerms.Autoscaler.class, () -> TermKeys.AUTOSCALE),
            own(KubeTerms.Budget.class, () -> TermKeys.BUDGET));

    private static Map.Entry<Class<?>, Supplier<Form<?>>> own(Class<?> type, Supplier<Form<?>> form) {
        return Map.entry(type, form);
    }

    /** True if files write values of this type in another way than by their components. */
    static boolean isOwn(Class<?> type) {
        return OWN.containsKey(type);
    }

    private OptionForms() {}

    /** Returns the form of a component; for an Optional, the form of its content. */
    static Form<?> of(RecordComponent component) {
        return of(component.getGenericType(), component);
    }

    private static Form<?> of(Type type, RecordComponent component) {
        if (type instanceof ParameterizedType outer) {
            Type[] inner = outer.getActualTypeArguments();
            Form<?> form = of(inner[inner.length - 1], component);
            return switch (((Class<?>) outer.getRawType()).getSimpleName()) {
                case "Optional" -> form;
                case "Map" -> new MapForm<>("names", form);
                default -> new ListForm<>(form, isWord(form));
            };
        }
        Class<?> raw = (Class<?>) type;
        if (raw == int.class || raw == Integer.class) {
            return unit(component) == About.Unit.NONE
                    ? ranged(Forms.INTEGER, component, number -> (int) number)
                    : ranged(whole(component), component, number -> (long) number)
                            .as(Math::toIntExact, Long::valueOf);
        } else if (raw == long.class || raw == Long.class || raw == OptionalLong.class) {
            return ranged(whole(component), component, number -> (long) number);
        } else if (raw == double.class || raw == Double.class || raw == OptionalDouble.class) {
            return ranged(decimal(component), component, number -> number);
        } else if (raw == Duration.class) {
            return ranged(TIME, component, number -> Duration.ofNanos((long) number));
        }
        return other(raw, component);
    }

    @SuppressWarnings("unchecked") // A sealed type's values are those of its records.
    private static Form<?> other(Class<?> type, RecordComponent component) {
        if (type == boolean.class || type == Boolean.class) {
            return Forms.FLAG;
        } else if (type == String.class) {
            return Forms.TEXT;
        } else if (type == TimeRange.class) {
            return TimeForms.RANGE.as(OptionForms::range, OptionForms::shape);
        } else if (OWN.containsKey(type)) {
            return OWN.get(type).get();
        } else if (TextOption.class.isAssignableFrom(type)) {
            return Forms.TEXT.as(
                    text -> (TextOption) OptionKeys.build((Class<? extends Record>) type, text), TextOption::text);
        } else if (type.isEnum()) {
            return constant(type);
        } else if (type.isRecord()) {
            return OptionKeys.of((Class<? extends Record>) type);
        } else if (type.isSealed()) {
            return choice(type);
        }
        throw new IllegalStateException("the option " + component + " has a type that scenario files cannot hold");
    }

    private static boolean isWord(Form<?> form) {
        if (form instanceof NamedForm<?> named) {
            return isWord(named.form());
        } else if (form instanceof Form.Mapped<?, ?> mapped) {
            return isWord(mapped.form());
        }
        return !(form instanceof RecordForm || form instanceof ChoiceForm);
    }

    private static About.Unit unit(RecordComponent component) {
        About about = component.getAnnotation(About.class);
        return about == null ? About.Unit.NONE : about.unit();
    }

    private static Form<Long> whole(RecordComponent component) {
        return switch (unit(component)) {
            case BYTES -> Forms.SIZE;
            case BITS_PER_SECOND -> Forms.BANDWIDTH;
            case BYTES_PER_SECOND -> Quantity.BYTE_RATE.form();
            case NANOS -> Forms.DURATION;
            case SIGNED_NANOS -> SignedForms.JUMP;
            case MILLICORES -> Forms.CORES;
            default -> component.getName().matches("nanos|.*Nanos") ? Forms.DURATION : Forms.WHOLE_NUMBER;
        };
    }

    private static Form<Double> decimal(RecordComponent component) {
        return switch (unit(component)) {
            case SHARE -> Forms.SHARE;
            case PER_SECOND -> Forms.RATE;
            case PPM -> Forms.PPM;
            case LOAD -> Forms.LOAD;
            default -> Forms.NUMBER;
        };
    }

    private static <T> Form<T> ranged(Form<T> form, RecordComponent component, DoubleFunction<T> of) {
        Bounds bounds = Bounds.of(component);
        return bounds.equals(Bounds.NONE) ? form : new RangedForm<>(form, bounds, of);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The type is that of an enum, which one not known here.
    private static Form<?> constant(Class<?> type) {
        About about = type.getAnnotation(About.class);
        return Forms.constant(about == null ? "a value" : about.value(), (Class) type);
    }

    /** Returns the form of a sealed type, or of a record that includes one: a map whose key tells the kinds apart. */
    static <T> Form<T> choice(Class<T> type) {
        About about = type.getAnnotation(About.class);
        return new ChoiceForm<>(about.value(), about.example(), alternatives(type));
    }

    /** Returns the form of values of several types, as {@link #choice(Class)}. */
    static Form<Record> choice(String what, String example, List<Class<? extends Record>> types) {
        List<Alternative<? extends Record>> alternatives = new ArrayList<>();
        types.forEach(type -> alternatives.addAll(alternatives(type)));
        return new ChoiceForm<>(what, example, alternatives);
    }

    @SuppressWarnings("unchecked") // What is not sealed is a record.
    private static <T> List<Alternative<? extends T>> alternatives(Class<T> type) {
        if (!type.isSealed()) {
            Class<? extends Record> made = (Class<? extends Record>) type;
            return OptionKeys.includesKinds(made)
                    ? (List<Alternative<? extends T>>) (List<?>) OptionKeys.kinds(made)
                    : List.of(map(type));
        }
        List<Alternative<? extends T>> alternatives = new ArrayList<>();
        records(type).filter(one -> !one.isAnnotationPresent(About.class)).forEach(one -> alternatives.add(plain(one)));
        alternatives.addAll(named(type));
        return alternatives;
    }

    /**
     * Returns the records of a sealed type as parts of a record that includes one of them.
     *
     * @param keyed whether the including record has the value of the kind's key; kinds without a description are left out
     */
    @SuppressWarnings("unchecked") // The alternatives are maps, and the types records.
    static List<IncludedKind> kinds(Class<?> type, boolean keyed) {
        if (!keyed) {
            return alternatives(type).stream()
                    .map(each -> new IncludedKind(each.key(), "", (RecordForm<Record>) each.form(), each.printed()))
                    .toList();
        }
        return records(type)
                .filter(one -> one.isAnnotationPresent(About.class))
                .map(one -> new IncludedKind(
                        one.getAnnotation(About.class).key(),
                        one.getAnnotation(About.class).value(),
                        (RecordForm<Record>) OptionKeys.of((Class<? extends Record>) one),
                        one::isInstance))
                .toList();
    }

    @SuppressWarnings("unchecked") // The types that a sealed type permits are of that type.
    private static <T> Stream<Class<? extends T>> records(Class<T> type) {
        return Arrays.stream(type.getPermittedSubclasses())
                .map(one -> (Class<? extends T>) one)
                .flatMap(one -> one.isSealed() ? records(one) : Stream.of(one));
    }

    /** Returns a word if the only component has no description, otherwise a map. */
    private static <T> Alternative<T> plain(Class<T> type) {
        RecordComponent[] parts = type.getRecordComponents();
        return parts.length == 1 && !parts[0].isAnnotationPresent(About.class)
                ? Alternative.of(WORD, type, whole(type))
                : map(type);
    }

    /** Returns a map that is recognised by its first key. */
    @SuppressWarnings("unchecked") // What is not sealed is a record.
    private static <T> Alternative<T> map(Class<T> type) {
        RecordForm<T> form = (RecordForm<T>) OptionKeys.of((Class<? extends Record>) type);
        return Alternative.of(form.names().get(0), type, form);
    }

    /**
     * Returns the records of a sealed type that have a key of their own; those with the same key are distinguished
     * below it.
     */
    static <T> List<Alternative<? extends T>> named(Class<T> type) {
        Map<String, List<Class<? extends T>>> byKey = records(type)
                .filter(one -> one.isAnnotationPresent(About.class))
                .collect(Collectors.groupingBy(
                        one -> one.getAnnotation(About.class).key(), LinkedHashMap::new, Collectors.toList()));
        List<Alternative<? extends T>> alternatives = new ArrayList<>();
        byKey.forEach((key, types) -> alternatives.add(named(key, types)));
        return alternatives;
    }

    /** Returns a record that is below a key of its own. */
    static <T> Alternative<? extends T> namedRecord(Class<? extends T> type) {
        return named(type.getAnnotation(About.class).key(), List.of(type));
    }

    private static <T> Alternative<T> named(String key, List<Class<? extends T>> types) {
        return new Alternative<>(
                key, deferred(() -> below(key, types)), value -> types.stream().anyMatch(one -> one.isInstance(value)));
    }

    @SuppressWarnings("unchecked") // The only one, or a choice of all.
    private static <T> Form<T> below(String key, List<Class<? extends T>> types) {
        About about = types.get(0).getAnnotation(About.class);
        Form<T> form = (Form<T>) whole(types.get(0));
        String example = about.example();
        if (types.size() > 1) {
            List<Alternative<? extends T>> kinds = new ArrayList<>();
            types.forEach(one -> kinds.add(map(one)));
            form = new ChoiceForm<>("a value", example, kinds);
        } else if (example.isEmpty()) {
            example = YamlPrinter.flow(form.print((T)
                    OptionKeys.defaults((Class<? extends Record>) types.get(0)).orElseThrow()));
        }
        return TimeForms.wrapped(key, form, about.value(), example);
    }

    /** Returns the form of a record; if it has only one component, the form of that. */
    @SuppressWarnings("unchecked") // The form was chosen by the type.
    private static <T> Form<T> whole(Class<T> type) {
        if (OWN.containsKey(type)) {
            return (Form<T>) OWN.get(type).get();
        }
        Class<? extends Record> made = (Class<? extends Record>) type;
        return (Form<T>) (type.getRecordComponents().length == 1 ? single(made) : OptionKeys.of(made));
    }

    private static <R extends Record> Form<R> single(Class<R> type) {
        OptionKey only = new OptionKey(type.getRecordComponents()[0]);
        return only.form().as(value -> OptionKeys.build(type, value), only::of);
    }

    private static TimeRange range(TimeShape shape) {
        return switch (shape) {
            case TimeShape.Uniform uniform -> new TimeRange(uniform.minNanos(), uniform.maxNanos());
            case TimeShape.Constant constant -> new TimeRange(constant.nanos(), constant.nanos());
            default -> throw new IllegalStateException("not a range: " + shape);
        };
    }

    private static TimeShape shape(TimeRange range) {
        return range.minNanos() == range.maxNanos()
                ? new TimeShape.Constant(range.minNanos())
                : new TimeShape.Uniform(range.minNanos(), range.maxNanos());
    }
}
