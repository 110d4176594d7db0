package dev.drydock.scenario.recount;

import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialRecordBuilder;
import dev.drydock.scenario.recount.QueueLog.Event;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts the measures of queues, and of services whose servers pull from a broker. This class decides which a queue has. */
final class QueueRecount implements Recount {

    private static final String OF_ANY_SERVICE = "(arrivals|goodput|errors|unfinished|lost|inSystem|sojourn\\..*)";

    @Override
    public List<String> measures() {
        return List.of(
                OF_ANY_SERVICE,
                "(length|lag)\\.(mean|max)|age\\.max|unacked\\.mean|busy|catchUp|pause\\.(max|total)",
                "redelivered|duplicates|deadLetters|refused|losses|rebalances",
                "handledLater|delayedRetries|reordered|forwarded");
    }

    @Override
    public int scenarios() {
        return 150;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<ServiceSpec> services = spec.services().orElseThrow().services();
        Map<String, QueueLog> logs = new TreeMap<>();
        List<Event> events = new ArrayList<>();
        services.stream()
                .filter(each -> each.broker().isPresent())
                .forEach(each -> logs.put(each.name(), new QueueLog(each, logs, events)));
        TrialRecord trial = watch(spec, seed, services, logs);
        logs.values().stream()
                .flatMap(log -> log.stays.stream())
                .map(stay -> stay.message)
                .distinct()
                .forEach(QueueMessage::findEnd);

        ServiceSpec first = services.stream()
                .filter(each -> each.traffic().isPresent())
                .findFirst()
                .orElseThrow();
        SortedMap<String, Double> ofQueues = new TreeMap<>(trial.measures());
        SortedMap<String, Double> bounds = new TreeMap<>(trial.censored());
        Watched watched = new Watched(services, new MessageRoutes(services), logs, events, trial);
        for (ServiceSpec service : services) {
            String prefix = service.equals(first) ? "" : service.name() + ".";
            if (service.broker().isPresent()) {
                watched.count(service, new QueueCount(logs.get(service.name()), prefix, counted));
            } else {
                var balanced =
                        Pattern.compile(Pattern.quote(prefix) + OF_ANY_SERVICE).asMatchPredicate();
                ofQueues.keySet().removeIf(balanced);
                bounds.keySet().removeIf(balanced);
            }
        }
        return TrialRecordBuilder.builder(trial)
                .measures(ofQueues)
                .censored(bounds)
                .build();
    }

    private static TrialRecord watch(
            TrialSpec spec, long seed, List<ServiceSpec> services, Map<String, QueueLog> logs) {
        ServiceWitness witness = (ServiceWitness) Proxy.newProxyInstance(
                ServiceWitness.class.getClassLoader(),
                new Class<?>[] {ServiceWitness.class},
                (proxy, method, arguments) -> method.getName().equals("queue")
                        ? logs.get(services.get((int) arguments[0]).name())
                        : null);
        TrialRun run = Trials.of(spec, seed, null, null, witness);
        Object part = run.parts().stream()
                .filter(Services.class::isInstance)
                .findFirst()
                .orElseThrow();
        List<?> simulated = (List<?>) Fields.read(part, "services");
        logs.values().forEach(log -> log.samples = new QueueSamples(simulated.get(services.indexOf(log.spec))));
        // Without an event at time 0, the first sample would come too late.
        ((Simulation) Fields.read(run, "simulation")).timer(() -> {}).arm(0);
        while (run.step()) {
            logs.values().forEach(log -> log.samples.take(run.now(), log));
        }
        return run.outcome(seed, 1).record();
    }

    private record Watched(
            List<ServiceSpec> services,
            MessageRoutes routes,
            Map<String, QueueLog> logs,
            List<Event> events,
            TrialRecord trial) {

        void count(ServiceSpec queue, QueueCount count) {
            boolean called = services.stream()
                    .flatMap(each -> each.calls().calls().stream())
                    .anyMatch(call -> call.service().equals(queue.name()));
            boolean handsOn = !routes.next(queue).isEmpty();
            boolean hasOutcomes = queue.isConsumed() || queue.traffic().isPresent() || (called && handsOn);
            count.arrivals();
            if (hasOutcomes) {
                count.outcomes();
            }
            if (routes.deadLetterSources(queue).stream()
                    .allMatch(source -> logs.get(source.name()).stays.isEmpty())) {
                return;
            }
            count.levels();
            count.age(trial.simulatedNanos());
            count.events(events.stream()
                    .filter(event -> event.step() == Step.DEAD_LETTERED && isDeadLetterOf(queue, event))
                    .toList());
            if (queue.isConsumed() && isDisturbed(queue)) {
                count.catchUp(trial.bottlenecks().stream()
                        .anyMatch(each -> each.affected().contains(queue.name())));
            }
            if (hasOutcomes && handsOn) {
                count.detours();
            }
            if (hasOutcomes
                    && !called
                    && queue.traffic().isEmpty()
                    && routes.sources(queue).size() > 1) {
                count.forwarded();
            }
        }

        /** Of the attempts of {@code retry.via}, only the last makes a dead letter, which belongs to the queue with that key. */
        private boolean isDeadLetterOf(ServiceSpec queue, Event event) {
            ServiceSpec where = event.stay().queue.spec;
            return routes.retries(where)
                    .filter(retries -> retries.republishes() && event.isRejection())
                    .map(retries -> !event.goesOn() && retries.owner().equals(queue.name()))
                    .orElse(where.name().equals(queue.name()));
        }

        private static boolean isDisturbed(ServiceSpec queue) {
            return !queue.servers().faults().isEmpty()
                    || !queue.contents().outages().isEmpty()
                    || queue.servers().containers().isPresent()
                    || queue.contents().backlog() > 0;
        }
    }
}
