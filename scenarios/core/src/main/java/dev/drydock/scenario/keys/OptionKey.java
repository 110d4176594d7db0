package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.DeferredForm.deferred;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.OptionRole;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * A component of a record as a key of a scenario file.
 *
 * @param kind the record that takes the place of the {@linkplain #isKind component of a sealed type}
 */
record OptionKey(RecordComponent component, Optional<IncludedKind> kind) {

    OptionKey(RecordComponent component) {
        this(component, Optional.empty());
    }

    OptionKey with(IncludedKind included) {
        return new OptionKey(component, Optional.of(included));
    }

    private Optional<About> about() {
        return Optional.ofNullable(component.getAnnotation(About.class));
    }

    /** True if the component is one of several records whose keys are beside the others. */
    boolean isKind() {
        return about().isEmpty() && component.getType().isSealed() && !OptionForms.isOwn(component.getType());
    }

    /** True if the value of the component is below the key of the included kind. */
    boolean isKeyedByKind() {
        return about().filter(about -> about.key().equals(About.KIND)).isPresent();
    }

    /** The key in files. */
    String name() {
        if (isKeyedByKind() && kind.isPresent()) {
            return kind.get().key();
        }
        return Bounds.name(component);
    }

    /** The description for users. */
    String text() {
        String text = about().map(About::value).orElse("Not described.");
        return isKeyedByKind() && kind.isPresent() ? kind.get().about() + " " + text : text;
    }

    @SuppressWarnings("unchecked") // The form was chosen by the component's type.
    Form<Object> form() {
        return (Form<Object>) OptionForms.of(component);
    }

    /** The form of a component whose keys are beside the others, rather than below a key of its own. */
    @SuppressWarnings("unchecked") // The form was chosen by the component's type.
    private Optional<RecordForm<Object>> included() {
        if (about().isPresent() || isOptional()) {
            return Optional.empty();
        } else if (isKind()) {
            return kind.map(it -> (RecordForm<Object>) (RecordForm<?>) it.form());
        }
        return OptionForms.of(component) instanceof RecordForm<?> form
                ? Optional.of((RecordForm<Object>) form)
                : Optional.empty();
    }

    private boolean isOptional() {
        return component.getType().getSimpleName().startsWith("Optional");
    }

    /** Adds the key to the form of its record. */
    @SuppressWarnings("unchecked") // The component has the type that it says.
    <R extends Record> void addTo(RecordForm.Builder<R> form, Optional<? extends R> defaults) {
        String byDefault = about().map(About::byDefault).orElse("");
        String example = about().map(About::example).orElse("");
        if (included().isPresent()) {
            form.including(included().get(), this::of);
        } else if (isOptional()) {
            form.optional(name(), deferred(this::form), text(), example, whole -> (Optional<Object>) of(whole));
        } else if (!byDefault.isEmpty()) {
            form.key(name(), form(), parsed(byDefault), text(), this::of);
        } else if (defaults.isPresent()) {
            form.key(name(), deferred(this::form), of(defaults.get()), text(), this::of);
        } else {
            form.required(name(), deferred(this::form), text(), example, this::of);
        }
        OptionRole role = component.getAnnotation(OptionRole.class);
        if (role != null && included().isEmpty()) {
            form.role(role.value());
        }
    }

    private Object parsed(String text) {
        try {
            return form().read(new ScenarioText(name(), text)
                            .documents()
                            .getFirst()
                            .root())
                    .orElseThrow();
        } catch (Mistakes e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the value of the component; an OptionalLong or OptionalDouble as an Optional. */
    Object of(Record whole) {
        try {
            component.getAccessor().setAccessible(true);
            return switch (component.getAccessor().invoke(whole)) {
                case OptionalLong it -> it.isPresent() ? Optional.of(it.getAsLong()) : Optional.empty();
                case OptionalDouble it -> it.isPresent() ? Optional.of(it.getAsDouble()) : Optional.empty();
                case Object it -> it;
            };
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("options are a record", e);
        }
    }

    /** Returns the argument of the record's constructor for the component. */
    Object argument(MapOf map) {
        if (included().isPresent()) {
            return included().get().build().apply(map);
        }
        if (!isOptional()) {
            return map.the(name());
        }
        Optional<Object> value = map.maybe(name());
        if (component.getType() == OptionalLong.class) {
            return value.map(it -> OptionalLong.of((Long) it)).orElse(OptionalLong.empty());
        } else if (component.getType() == OptionalDouble.class) {
            return value.map(it -> OptionalDouble.of((Double) it)).orElse(OptionalDouble.empty());
        }
        return value;
    }
}
