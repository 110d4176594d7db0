package dev.drydock.sim.machine;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.random.NamedSelection;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Selects machines: by name, {@code region/NAME}, {@code zone/NAME}, {@code rack/NAME}, {@code all}; or a random choice
 * among these, drawn each time ({@code 2 of all}, {@code 10% of zone/a}).
 *
 * @param texts at least one; a machine that several of them select is selected once
 */
public record MachineSelector(List<String> texts) {

    /** @throws IllegalArgumentException with a sentence for the user */
    public MachineSelector {
        texts = List.copyOf(texts);
        if (texts.isEmpty()) {
            throw new IllegalArgumentException("a fault needs at least one machine");
        }
    }

    /**
     * Checks that each text selects a machine.
     *
     * @throws IllegalArgumentException with a sentence for the user if one of them selects none
     */
    public void requireIn(List<MachineSpec> machines) {
        selection(machines).require(texts);
    }

    /** Returns the numbers of the selected machines, ascending. */
    public List<Integer> select(List<MachineSpec> machines, RandomStream random) {
        return selection(machines).select(texts, random);
    }

    private static NamedSelection selection(List<MachineSpec> machines) {
        return new NamedSelection("machines", machines.size(), name -> pool(name, machines));
    }

    private static List<Integer> pool(String name, List<MachineSpec> machines) {
        Predicate<MachineSpec> means = meaning(name);
        List<Integer> pool = IntStream.range(0, machines.size())
                .filter(number -> means.test(machines.get(number)))
                .boxed()
                .toList();
        if (pool.isEmpty()) {
            throw new IllegalArgumentException("there is no machine '" + name
                    + "'; give a name, all, zone/NAME, rack/NAME or region/NAME; the first machine is "
                    + machines.getFirst().name() + ", the last "
                    + machines.getLast().name());
        }
        return pool;
    }

    private static Predicate<MachineSpec> meaning(String name) {
        int slash = name.indexOf('/');
        String place = name.substring(slash + 1);
        return switch (slash < 0 ? name : name.substring(0, slash)) {
            case "region" -> machine -> machine.region().equals(place);
            case "zone" -> machine -> machine.zone().equals(place);
            case "rack" -> machine -> machine.rack().equals(place);
            case "all" -> machine -> true;
            default -> machine -> machine.name().equals(name);
        };
    }

    @Override
    public String toString() {
        return String.join(" ", texts);
    }
}
