package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.service.load.Excess;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.load.TrialFindings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates call graphs of services and queues, and compares three things: what the load model predicts, which backlogs grow in a
 * long trial, and {@code overloaded} in a trial that is far too short to show it. The generator follows no calls itself: it
 * gives each tier its work from the rate that a first trial without load has measured there.
 */
class GeneratedLoadTest {
    private static final double TOO_HIGH = 1.4;
    private static final int LONG_SECONDS = 30;

    /** A service or a queue, with the lines of its calls. */
    private record Tier(String name, boolean queue, int rate, int servers, boolean holds, String broker, String calls) {
        String yaml(double load, double arrivals) {
            String work = "work: { exponential: " + Math.max(1, Math.round(1e6 * load * servers / arrivals)) + "us }";
            return queue
                    ? "  %s: { %s, %s consumers: { count: %d, %s %s } }"
                            .formatted(
                                    name,
                                    broker,
                                    rate == 0 ? "" : "publish: { constant: " + rate + "/s },",
                                    servers,
                                    work,
                                    calls)
                    : "  %s: { %s %s, servers: { count: %d }, balancer: { policy: random } %s %s }"
                            .formatted(
                                    name,
                                    rate == 0 ? "" : "traffic: { arrivals: { constant: " + rate + "/s } },",
                                    work,
                                    servers,
                                    holds ? ", holdsCore: true" : "",
                                    calls);
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 25);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("seeds")
    void theModelAgreesWithLongTrialsAndShortOnesAgreeWithBoth(int seed) {
        Random random = new Random(seed * 7919L);
        List<Tier> tiers = graph(random);
        double[] loads = new double[tiers.size()];
        double[] rates = new double[tiers.size()];
        Arrays.fill(rates, 1);
        TrialRecord idle = InlineTrials.trial(scenario(tiers, loads, rates, "2s"), seed);
        for (int i = 0; i < tiers.size(); i++) {
            rates[i] = measure(idle, tiers, i, "arrivals");
            loads[i] = 0.2 + 0.4 * random.nextDouble();
        }
        if (seed % 5 != 0) {
            loads[1 + random.nextInt(tiers.size() - 1)] = TOO_HIGH;
        }
        String longer = scenario(tiers, loads, rates, LONG_SECONDS + "s");
        TrialRecord slow = InlineTrials.trial(longer, seed);
        TrialRecord quick = InlineTrials.trial(scenario(tiers, loads, rates, "300ms"), seed);
        LoadModel model = new LoadModel(
                InlineTrials.variants(longer)
                        .getFirst()
                        .scenario()
                        .trial(InlineTrials.PROTOCOLS)
                        .services()
                        .orElseThrow(),
                TrialFindings.NOTHING);

        List<String> growing = IntStream.range(0, tiers.size())
                .filter(i -> grows(slow, tiers.get(i).name(), rates[i]))
                .mapToObj(i -> tiers.get(i).name())
                .toList();
        assertThat(model.excesses().stream()
                        .map(Excess::piling)
                        .flatMap(each -> model.waitingFor(each).stream())
                        .distinct())
                .as("predicted for%n%s", longer)
                .containsExactlyInAnyOrderElementsOf(growing);
        assertThat(overloaded(slow, tiers)).as("long trial of%n%s", longer).isEqualTo(growing);
        assertThat(overloaded(quick, tiers)).as("short trial of%n%s", longer).isEqualTo(growing);
        assertThat(growing.isEmpty()).isEqualTo(seed % 5 == 0);
    }

    /** Each tier but the first is called by an earlier one. */
    private static List<Tier> graph(Random random) {
        int count = 3 + random.nextInt(3);
        List<List<String>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(new ArrayList<>());
            int sure = i == 0 ? -1 : random.nextInt(i);
            for (int caller = 0; caller < i; caller++) {
                if (caller == sure || random.nextInt(4) == 0) {
                    calls.get(caller).add("{ service: t" + i + ", fanOut: " + (1 + random.nextInt(3) / 2) + " }");
                }
            }
        }
        List<Tier> tiers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            boolean queue = i > 0 && random.nextInt(3) == 0;
            boolean leaf = calls.get(i).isEmpty();
            boolean holds = !queue && !leaf && random.nextInt(4) == 0;
            int servers = (queue && !leaf) || holds ? 20 : 1 + random.nextInt(3);
            tiers.add(new Tier(
                    "t" + i,
                    queue,
                    i == 0 || random.nextInt(3) == 0 ? 40 + 10 * random.nextInt(3) : 0,
                    servers,
                    holds,
                    random.nextBoolean() || !leaf
                            ? "rabbitmq: { prefetch: 1 }"
                            : "kafka: { partitions: " + 2 * servers + " }",
                    leaf
                            ? ""
                            : ", calls: " + calls.get(i)
                                    + (calls.get(i).size() > 1 && random.nextBoolean() ? ", callOrder: in-turn" : "")));
        }
        return tiers;
    }

    private static String scenario(List<Tier> tiers, double[] loads, double[] rates, String duration) {
        StringBuilder services = new StringBuilder();
        StringBuilder queues = new StringBuilder();
        for (int i = 0; i < tiers.size(); i++) {
            Tier tier = tiers.get(i);
            (tier.queue() ? queues : services)
                    .append(tier.yaml(loads[i], rates[i]))
                    .append('\n');
        }
        return "duration: " + duration + "\nservices:\n" + services + (queues.isEmpty() ? "" : "queues:\n" + queues);
    }

    /** Reads the backlog itself, not what the trial has concluded: more than four seconds of requests wait at the end. */
    private static boolean grows(TrialRecord trial, String tier, double rate) {
        Track inFlight = trial.tracks().stream()
                .filter(track -> track.owner().equals(tier) && track.name().equals("inFlight"))
                .findFirst()
                .orElseThrow();
        return inFlight.values().getLast() > 4 * rate;
    }

    private static List<String> overloaded(TrialRecord trial, List<Tier> tiers) {
        return IntStream.range(0, tiers.size())
                .filter(i -> measure(trial, tiers, i, "overloaded") == 1)
                .mapToObj(i -> tiers.get(i).name())
                .toList();
    }

    private static double measure(TrialRecord trial, List<Tier> tiers, int tier, String name) {
        return trial.measures().getOrDefault(tier == 0 ? name : tiers.get(tier).name() + "." + name, Double.NaN);
    }
}
