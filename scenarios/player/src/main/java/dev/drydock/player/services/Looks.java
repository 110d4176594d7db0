package dev.drydock.player.services;

import dev.drydock.balance.metric.Outstanding;
import dev.drydock.engine.balance.Decision;
import java.util.Arrays;

/** What policies saw of servers, in columns. Of many servers, only the most telling ones are kept. */
final class Looks {
    /** Most servers kept for one decision: the chosen one, the lowest, and the highest. */
    static final int MOST = 8;

    private final SharedTexts units = new SharedTexts();
    private final int[] kept = new int[MOST];
    private int count;
    private int[] lane = new int[1 << 11];
    private float[] seen = new float[1 << 11];
    private int[] requests = new int[1 << 11];
    private int[] unit = new int[1 << 11];

    /** Adds what was seen in a decision; lanes have the numbers of servers as indexes. */
    void add(Decision decision, int[] lanes) {
        int most = decision.count() <= MOST ? all(decision) : best(decision);
        for (int i = 0; i < most; i++) {
            if (count == lane.length) {
                lane = Arrays.copyOf(lane, 2 * count);
                seen = Arrays.copyOf(seen, 2 * count);
                requests = Arrays.copyOf(requests, 2 * count);
                unit = Arrays.copyOf(unit, 2 * count);
            }
            lane[count] = lanes[decision.server(kept[i])];
            seen[count] = (float) decision.seen(kept[i]);
            requests[count] = decision.requests(kept[i]);
            unit[count] = units.number(decision.unit(kept[i]));
            count++;
        }
    }

    private int all(Decision decision) {
        for (int place = 0; place < decision.count(); place++) {
            kept[place] = place;
        }
        return decision.count();
    }

    /** Keeps the chosen server, the lowest of the others in ascending order, and the highest. */
    private int best(Decision decision) {
        int size = 0;
        int chosen = -1;
        int highest = -1;
        for (int place = 0; place < decision.count(); place++) {
            if (decision.server(place) == decision.chosen()) {
                chosen = place;
                continue;
            }
            if (highest < 0 || decision.seen(place) >= decision.seen(highest)) {
                highest = place;
            }
            if (size < MOST - 2 || decision.seen(place) < decision.seen(kept[size - 1])) {
                int free = size < MOST - 2 ? size++ : size - 1;
                while (free > 0 && decision.seen(place) < decision.seen(kept[free - 1])) {
                    kept[free] = kept[free - 1];
                    free--;
                }
                kept[free] = place;
            }
        }
        if (chosen >= 0) {
            System.arraycopy(kept, 0, kept, 1, size++);
            kept[0] = chosen;
        }
        kept[size++] = highest;
        return size;
    }

    int count() {
        return count;
    }

    int lane(int row) {
        return lane[row];
    }

    double seen(int row) {
        return seen[row];
    }

    /** Returns the true number of requests at the server at that moment. */
    int requests(int row) {
        return requests[row];
    }

    /** Returns the unit of {@link #seen}; it follows the number. */
    String unit(int row) {
        String text = units.text(unit[row]);
        return text == null ? "" : text;
    }

    /** Returns {@link #seen} with its unit. Beside the name of a server, "its own" would seem to mean the server's. */
    String text(int row) {
        return Figures.count(seen(row), unit(row).replace(Outstanding.UNIT, "requests from this balancer"));
    }
}
