package dev.drydock.imports.nginx;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A block, which inherits the directives that it lacks from the blocks around it, wherever they are written there. */
final class Scope {
    final Statement block;

    /** Null for the outermost. */
    final Scope parent;

    private final Map<String, List<Statement>> byName = new HashMap<>();

    Scope(Statement block, List<Statement> body, Scope parent) {
        this.block = block;
        this.parent = parent;
        for (Statement each : body) {
            add(each.name(), each);
            if (each.is("set") || each.is("proxy_set_header")) {
                add(each.name() + " " + each.arguments(2, 2).getFirst().toLowerCase(Locale.ROOT), each);
            }
        }
    }

    private void add(String name, Statement statement) {
        byName.computeIfAbsent(name, absent -> new ArrayList<>()).add(statement);
    }

    /** Returns the directives of this very block, by a name such as {@code listen} or {@code set $target}. */
    List<Statement> own(String name) {
        return byName.getOrDefault(name, List.of());
    }

    /** Returns the nearest block with this directive, or else the outermost. */
    Scope having(String name) {
        return parent == null || byName.containsKey(name) ? this : parent.having(name);
    }

    /** Finds a directive that a block may have only once. */
    Optional<Statement> find(String name) {
        List<Statement> found = having(name).own(name);
        if (found.size() > 1) {
            throw found.get(1)
                    .place()
                    .error(name + " must be given once, but is also at "
                            + found.getFirst().place());
        }
        return found.stream().findFirst();
    }

    boolean isIn(String name) {
        return block.is(name) || (parent != null && parent.isIn(name));
    }
}
