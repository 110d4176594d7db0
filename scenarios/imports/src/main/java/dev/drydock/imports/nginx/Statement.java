package dev.drydock.imports.nginx;

import dev.drydock.balance.proxy.Unit;
import dev.drydock.imports.draft.Place;
import java.util.List;

/** A directive in a file, with its block if it has one, or a parameter of a directive. */
record Statement(String name, List<String> arguments, List<Statement> body, Place place) {
    /** Returns the only argument. */
    String value() {
        return arguments(1, 1).getFirst();
    }

    /** Returns the only argument as a scenario writes it. */
    String value(Unit unit) {
        String kind = unit == Unit.COUNT ? "a whole number" : "a time such as 10s";
        return unit.read(value()).orElseThrow(() -> place.error(name + " must be " + kind));
    }

    int count() {
        return Integer.parseInt(value(Unit.COUNT));
    }

    List<String> arguments(int least, int most) {
        if (arguments.size() < least || arguments.size() > most) {
            throw place.error("the number of arguments of " + name + " must be " + least
                    + (most > least ? " to " + most : "") + ", not " + arguments.size() + "; is a ; missing?");
        }
        return arguments;
    }

    /** Returns arguments such as {@code weight=2} or {@code backup}, which follow the address of a server. */
    List<Statement> parameters() {
        return arguments(1, 20).stream()
                .skip(1)
                .map(word -> List.of(word.split("=", 2)))
                .map(parts -> new Statement(parts.getFirst(), parts.subList(1, parts.size()), List.of(), place))
                .toList();
    }

    Statement without(String word) {
        return new Statement(
                name, arguments.stream().filter(each -> !each.equals(word)).toList(), body, place);
    }

    boolean is(String other) {
        return name.equals(other);
    }
}
