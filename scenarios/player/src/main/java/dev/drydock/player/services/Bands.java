package dev.drydock.player.services;

import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.List;

/** The spans of time in which servers had faults, or were left out by balancers that used them before. */
final class Bands {
    private final ServiceTape tape;

    Bands(ServiceTape tape) {
        this.tape = tape;
    }

    /** Returns at most this number of spans, those of the first servers first, as trees for JSON. */
    List<Object> first(int most) {
        List<Object> bands = new ArrayList<>();
        for (int number = 0; number < tape.lanes().size() && bands.size() < most; number++) {
            faults(number, bands);
        }
        leftOut(bands);
        return bands.size() > most ? bands.subList(0, most) : bands;
    }

    private void faults(int number, List<Object> bands) {
        Lane lane = tape.lanes().get(number);
        int state = 0;
        while (state < lane.states()) {
            int first = state;
            while (state < lane.states() && lane.fault(state) == lane.fault(first)) {
                state++;
            }
            String text = tape.fault(lane.fault(first));
            if (!text.isEmpty()) {
                long until = state < lane.states() ? lane.stateSince(state) : tape.until();
                bands.add(band(number, lane.stateSince(first), until, "fault", text));
            }
        }
    }

    /** A server is left out while a balancer does not use it that has used it before. */
    private void leftOut(List<Object> bands) {
        Uses uses = tape.uses();
        int[] missing = new int[tape.lanes().size()];
        long[] since = new long[missing.length];
        for (int row = 0; row < uses.count(); row++) {
            int lane = uses.lane(row);
            if (!uses.used(row)) {
                since[lane] = missing[lane]++ == 0 ? uses.time(row) : since[lane];
            } else if (missing[lane] > 0 && --missing[lane] == 0) {
                bands.add(band(lane, since[lane], uses.time(row), "left out", "not used by every balancer"));
            }
        }
        for (int lane = 0; lane < missing.length; lane++) {
            if (missing[lane] > 0) {
                bands.add(band(lane, since[lane], tape.until(), "left out", "not used by every balancer"));
            }
        }
    }

    private static Object band(int server, long from, long until, String what, String text) {
        return JsonMap.of("server", server, "from", from, "until", until, "what", what, "text", text);
    }
}
