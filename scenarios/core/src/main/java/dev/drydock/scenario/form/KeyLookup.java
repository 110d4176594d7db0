package dev.drydock.scenario.form;

import java.util.List;
import java.util.Optional;

/** Follows a path through a form. */
public final class KeyLookup {
    /** A named form that hands its maps to another one. Short keys and labels do not look into it. */
    public interface Delegating {
        Form<?> ofMaps();
    }

    private KeyLookup() {}

    /** Returns the key at a path without indices; of several alternatives, that of the first. */
    public static Optional<Key<?, ?>> key(Form<?> form, List<String> path) {
        Optional<Key<?, ?>> key = all(form, path, Optional.empty()).stream()
                .flatMap(Optional::stream)
                .findFirst();
        if (key.isPresent() || path.size() < 2) {
            return key;
        }
        return key(form, path.subList(0, path.size() - 1))
                                        .<Form<?>>map(Key::form)
                                        .orElse(null)
                                instanceof NamedForm<?> named
                        && named.form() instanceof Delegating outer
                ? key(outer.ofMaps(), List.of(path.getLast()))
                : Optional.empty();
    }

    /** Returns the key at a path in each alternative that has it; a name that the user chooses has no key. */
    static List<Optional<Key<?, ?>>> all(Form<?> form, List<String> path, Optional<Key<?, ?>> found) {
        if (path.isEmpty()) {
            return List.of(found);
        }
        List<String> rest = path.subList(1, path.size());
        return switch (form) {
            case RecordForm<?> map ->
                map.keys().stream()
                        .filter(key -> key.name().equals(path.getFirst()))
                        .findFirst()
                        .map(key -> all(key.form(), rest, Optional.of(key)))
                        .orElse(List.of());
            case MapForm<?> map -> all(map.element(), rest, Optional.empty());
            case ListForm<?> list -> all(list.element(), path, found);
            case OneOrMoreForm<?> list -> all(list.element(), path, found);
            case NamedForm<?> named -> all(named.form(), path, found);
            case Form.Mapped<?, ?> mapped -> all(mapped.form(), path, found);

            case ChoiceForm<?> choice -> {
                // Looking into an alternative builds it, and there are dozens of policies.
                boolean identified = choice.alternatives().stream()
                        .anyMatch(each -> each.key().equals(path.getFirst()));
                yield choice.alternatives().stream()
                        .filter(each -> !identified || each.key().equals(path.getFirst()))
                        .flatMap(each -> all(each.form(), path, found).stream())
                        .toList();
            }
            default -> List.of();
        };
    }
}
