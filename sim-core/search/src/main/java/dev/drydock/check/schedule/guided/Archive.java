package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the shortest known way to each signature, and chooses rare ones to continue from (after Ecoffet and others, "First
 * return, then explore", 2021).
 */
final class Archive {
    /** The rarest of this number of signatures is chosen. */
    private static final int CANDIDATES = 4;

    private static final class Cell {
        List<Event> way;
        long price;
        long visits;
    }

    private final Map<Long, Cell> bySignature = new HashMap<>();
    private final List<Cell> cells = new ArrayList<>();

    /** Records that the first events of a schedule lead to a signature. */
    void visit(Sightings.Sighting sighting, List<Event> schedule) {
        long signature = sighting.signature();
        Cell cell = bySignature.get(signature);
        if (cell == null) {
            cell = new Cell();
            bySignature.put(signature, cell);
            cells.add(cell);
        }
        cell.visits++;
        if (cell.way == null || sighting.price() < cell.price) {
            cell.way = schedule.subList(0, sighting.length());
            cell.price = sighting.price();
        }
    }

    /** Returns the events that lead to a rare signature; none if the archive is empty. */
    List<Event> choose(Dice dice) {
        if (cells.isEmpty()) {
            return List.of();
        }
        Cell best = cells.get(dice.below(cells.size()));
        for (int more = 1; more < CANDIDATES; more++) {
            Cell other = cells.get(dice.below(cells.size()));
            best = cost(other) < cost(best) ? other : best;
        }
        best.visits++;
        return best.way;
    }

    /** Of two equally rare states, the one with the shorter way is simpler, and quicker to reach. */
    private static long cost(Cell cell) {
        return (cell.visits + 1) * cell.price;
    }
}
