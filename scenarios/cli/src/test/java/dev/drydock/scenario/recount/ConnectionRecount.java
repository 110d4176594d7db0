package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.engine.Life;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the measures of connections from their states, and from the waits of attempts. */
final class ConnectionRecount implements Recount {
    @Override
    public List<String> measures() {
        return List.of("connections\\.(serversWithout|open|opened|failed|broken|lookups|wait|age)");
    }

    @Override
    public int scenarios() {
        return 70;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        return new Count().run(spec, seed, counted);
    }

    private static final class Count extends BalancerWatch {

        /** When each open connection was opened, by its row. */
        private final Map<Integer, Long> open = new HashMap<>();

        private final Set<Integer> broken = new HashSet<>();
        private final List<Long> openings = new ArrayList<>();
        private final List<Long> breaks = new ArrayList<>();
        private long without;
        private double withoutNanos;
        private double openNanos;
        private double ages;
        private int sent;

        @Override
        void look(long now) {
            Set<Integer> connected = new HashSet<>();
            List<?> all = ((Rows<?>) read(balancers, "endpoints", "connections"))
                    .all()
                    .toList();
            for (int row = 0; row < all.size(); row++) {
                String state = read(all.get(row), "state").toString();
                if (state.equals("OPEN") || state.equals("DRAINING")) {
                    connected.add((Integer) read(all.get(row), "server"));
                    if (open.putIfAbsent(row, now) == null) {
                        openings.add(now);
                        broken.remove(row);
                    }
                } else {
                    open.remove(row);
                }
                if (read(all.get(row), "end") != null && broken.add(row)) {
                    breaks.add(now);
                }
            }
            without = servers.all().stream()
                    .filter(server -> !connected.contains(server.number())
                            && server.condition().speaks()
                            && !server.condition().drained()
                            && !server.life().is(Life.Hold.FROZEN))
                    .count();
        }

        @Override
        void lasted(long nanos, long until) {
            openNanos += (double) nanos * open.size();
            withoutNanos += (double) nanos * without;
        }

        @Override
        void leaves(Attempt attempt, long now) {
            if (counted.isMeasured(now)) {
                int row = ((int[]) read(balancers, "endpoints", "usage", "carriers"))[attempt.number] - 1;
                ages += (double) (now - open.get(row));
                sent++;
            }
        }

        @Override
        void count(TrialRecord trial) {
            counted.put("connections.open", openNanos / counted.span());
            counted.put("connections.serversWithout", withoutNanos / counted.span());
            counted.put("connections.opened", measured(openings));
            counted.put("connections.broken", measured(breaks));
            counted.put("connections.failed", measured(times(Errand.FAILED_CONNECT)));
            if (read(balancers, "endpoints", "rules", "mode") == ConnectionSpec.Mode.CLIENT) {
                counted.put("connections.lookups", measured(times(Errand.LOOKUP)));
            }
            counted.ratio("connections.age", ages, sent);
            countWaits();
        }

        private void countWaits() {
            double nanos = 0;
            int count = 0;
            boolean unfinished = false;
            for (Attempt attempt : attempts) {
                boolean waits = attempt.waited && attempt.waitedUntil < 0;
                long until = waits ? counted.end : Math.max(attempt.begun, attempt.waitedUntil);
                boolean straddles = attempt.begun < counted.warmup && (waits || until > counted.end);
                if ((attempt.waited || attempt.server >= 0) && (straddles || counted.isMeasured(attempt.begun))) {
                    nanos += (double) (until - Math.max(attempt.begun, counted.warmup));
                    count++;
                    unfinished |= waits;
                }
            }
            if (count > 0) {
                counted.put("connections.wait", nanos / count, unfinished);
            }
        }
    }
}
