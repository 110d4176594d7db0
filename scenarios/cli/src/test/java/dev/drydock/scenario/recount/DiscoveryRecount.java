package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.registry.lease.LeaseSpec;
import dev.drydock.sim.service.connection.Client;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the lists of balancers with the conditions of servers after each event. */
final class DiscoveryRecount implements Recount {
    private enum State {
        DEAD,
        DRAINING,
        /** It answers, and not all balancers have listed it since it began to. */
        NEW,
        KNOWN
    }

    /** The time that a server spends in one state. */
    private static final class Spell {
        State state;
        long from;
        boolean deregistered;

        /** Number of lists that are wrong about it. */
        int wrong;

        boolean wrongAtEnd;
        long lastWrong;
        double wrongNanos;
    }

    /** An attempt has met the mistake of a list. */
    private record Misled(BalancerWatch.Attempt attempt, String by, boolean mayStillWait) {}

    @Override
    public List<String> measures() {
        return List.of(
                "discovery\\.(stale|expired|livingRemoved|failedLookups)",
                "discovery\\.(deadListed|newWait)(\\.longest)?",
                "discovery\\.lost\\.(dead|new|removed)");
    }

    @Override
    public int scenarios() {
        return 50;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        return new Count().run(spec, seed, counted);
    }

    private static final class Count extends BalancerWatch {

        private final List<Spell> spells = new ArrayList<>();
        private final Map<Integer, Spell> current = new HashMap<>();
        private final Set<List<Integer>> listed = new HashSet<>();
        private final Set<Integer> stale = new HashSet<>();
        private final List<Long> removals = new ArrayList<>();
        private final List<Misled> misled = new ArrayList<>();
        private final Map<Attempt, Integer> awaited = new HashMap<>();
        private final List<Long> expiries = new ArrayList<>();

        /** The last heartbeat of each server in the log; -1 if its lease has ended. */
        private final Map<String, Long> leases = new HashMap<>();

        private final Set<Object> applied = new HashSet<>();
        private double staleNanos;

        @Override
        void look(long now) {
            stale.clear();
            servers.all().forEach(server -> compare(server.number(), spell(server, now), now));
            for (Attempt attempt : balancers.endpoints().isPresent() ? waiting.values() : List.<Attempt>of()) {
                Client client = (Client) read(balancers.all().get(attempt.request.balancer), "client");
                awaited.put(attempt, client.awaitedBy(servers.jobs().at(attempt.number)));
            }
        }

        private Spell spell(SimServer server, long now) {
            Condition is = server.condition();
            boolean dead =
                    is.down() || is.refuses() || is.stalled() || is.paused() || is.errors() == 1 || is.loses() == 1;
            State state = dead ? State.DEAD : is.drained() ? State.DRAINING : State.NEW;
            Spell last = current.get(server.number());
            // Lists are still being set up at time 0.
            if (state == State.NEW
                    && now > 0
                    && last != null
                    && (last.state == State.KNOWN || (last.state == State.NEW && last.wrong == 0))) {
                state = State.KNOWN;
            }
            if (last != null && last.state == state) {
                return last;
            }
            Spell next = new Spell();
            next.state = state;
            next.from = now;
            next.deregistered = dead
                    && last != null
                    && last.state == State.DRAINING
                    && spec.servers().containers().isPresent();
            if (last != null && now <= counted.end) {
                last.wrongAtEnd = false;
            }
            spells.add(next);
            current.put(server.number(), next);
            return next;
        }

        private void compare(int server, Spell spell, long now) {
            boolean answers = spell.state == State.NEW || spell.state == State.KNOWN;
            spell.wrong = 0;
            for (int balancer = 0; balancer < spec.balancer().count(); balancer++) {
                boolean lists = balancers.all().get(balancer).roster().isOffered(server);
                if (lists) {
                    listed.add(List.of(balancer, server));
                } else if (listed.remove(List.of(balancer, server)) && answers && now > 0) {
                    removals.add(now);
                }
                if (lists != answers) {
                    spell.wrong++;
                    stale.add(balancer);
                }
            }
            if (now <= counted.end) {
                spell.wrongAtEnd = spell.wrong > 0;
            }
        }

        @Override
        void lasted(long nanos, long until) {
            staleNanos += (double) nanos * stale.size();
            for (Spell spell : current.values()) {
                if (spell.wrong > 0) {
                    spell.wrongNanos += (double) nanos * spell.wrong;
                    spell.lastWrong = until;
                }
            }
        }

        @Override
        void directed(Attempt attempt, long now) {
            if (attempt.server >= 0) {
                meets(attempt, attempt.server, now);
            } else if (counted.isMeasured(now) && (isMissing(State.KNOWN) || isMissing(State.NEW))) {
                misled.add(new Misled(attempt, isMissing(State.KNOWN) ? "removed" : "new", !attempt.waited));
            }
        }

        @Override
        void givenUp(Attempt attempt, long now) {
            if (attempt.server < 0 && awaited.getOrDefault(attempt, -1) >= 0) {
                meets(attempt, awaited.get(attempt), now);
            }
        }

        private void meets(Attempt attempt, int server, long now) {
            if (counted.isMeasured(now) && current.get(server).state == State.DEAD) {
                misled.add(new Misled(attempt, "dead", false));
            }
        }

        private boolean isMissing(State state) {
            return current.values().stream().anyMatch(spell -> spell.state == state && spell.wrong > 0);
        }

        /** Replays the log of a registry of leases, taking each command when a node first applies it. */
        @Override
        public void accept(TraceEvent event, Object detail) {
            if (detail instanceof Applied entry && entry.request() != null && applied.add(entry.request())) {
                switch (entry.request().command()) {
                    case RegistryCommand.Register beat -> leases.merge(beat.server(), beat.heartbeat(), Math::max);
                    case RegistryCommand.Deregister leave -> leases.put(leave.server(), -1L);
                    case RegistryCommand.Expire end
                    when leases.getOrDefault(end.server(), end.heartbeat()) == end.heartbeat() -> {
                        leases.put(end.server(), -1L);
                        expiries.add(event.timeNanos());
                    }
                    default -> {}
                }
            }
        }

        @Override
        void count(TrialRecord trial) {
            counted.put(
                    "discovery.stale",
                    staleNanos / counted.span() / spec.balancer().count());
            if (spec.balancer().discovery().isEmpty()) {
                return;
            }
            if (!(spec.balancer().discovery().get() instanceof LeaseSpec)) {
                counted.put("discovery.failedLookups", measured(times(Errand.FAILED_LOOKUP)));
                trial.timeline().stream()
                        .filter(event -> event.text().matches(".*( has expired| as critical: .*)"))
                        .forEach(event -> expiries.add(event.timeNanos()));
            }
            counted.put("discovery.expired", betweenMarks(expiries));
            counted.put(
                    "discovery.livingRemoved",
                    measured(removals) / spec.balancer().count());
            countSpells("discovery.deadListed", State.DEAD);
            countSpells("discovery.newWait", State.NEW);
            Map<Request, String> lost = new HashMap<>();
            for (Misled each : misled) {
                Request request = each.attempt().request;
                if (!(each.mayStillWait() && each.attempt().waited)
                        && request.end != Ended.OK
                        && request.end != Ended.CANCELLED) {
                    lost.putIfAbsent(request, each.by());
                }
            }
            for (String by : List.of("dead", "new", "removed")) {
                counted.put("discovery.lost." + by, (double)
                        lost.values().stream().filter(by::equals).count());
            }
        }

        private void countSpells(String name, State state) {
            List<Spell> wrong = spells.stream()
                    .filter(each -> each.state == state && each.wrongNanos > 0)
                    .filter(each -> !each.deregistered || each.wrongAtEnd || each.lastWrong - each.from >= 100_000_000)
                    .toList();
            boolean open = wrong.stream().anyMatch(each -> each.wrongAtEnd);
            wrong.stream()
                    .mapToDouble(each -> each.wrongNanos / spec.balancer().count())
                    .average()
                    .ifPresent(mean -> counted.put(name, mean, open));
            wrong.stream()
                    .mapToDouble(each -> (double) counted.measured(each.from, each.lastWrong))
                    .max()
                    .ifPresent(longest -> counted.put(name + ".longest", longest, open));
        }
    }
}
