package dev.drydock.balance.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.Farm;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Servers.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How every policy that scenario files can name distributes requests, compared with its declaration of {@link Weights}.
 */
class EveryPolicySharesTest {
    private static final int REQUESTS = 2000;
    private static final int FEW = 1;
    private static final int MANY = 60;
    private static final double[] WEIGHTS = {1, 2, 3, 0.5};
    private static final double[] EQUAL = {1, 1, 1, 1};

    static List<PolicyProvider<?>> all() {
        return Providers.all();
    }

    static List<PolicyProvider<?>> spreading() {
        return all().stream().filter(policy -> !policy.isSticky()).toList();
    }

    static List<PolicyProvider<?>> weighted() {
        return all().stream()
                .filter(policy -> weights(policy) != Weights.IGNORED)
                .toList();
    }

    static List<PolicyProvider<?>> notSlowing() {
        return all().stream()
                .filter(policy -> weights(policy) != Weights.CURRENT)
                .toList();
    }

    static List<PolicyProvider<?>> slowing() {
        return all().stream()
                .filter(policy -> weights(policy) == Weights.CURRENT)
                .toList();
    }

    static List<PolicyProvider<?>> unweighted() {
        return all().stream()
                .filter(policy -> weights(policy) == Weights.IGNORED)
                .toList();
    }

    private static <O extends Record> Weights weights(PolicyProvider<O> provider) {
        return provider.weights(provider.defaults());
    }

    private static double share(List<Integer> sent, int server) {
        return Collections.frequency(sent, server) / (double) sent.size();
    }

    /** Returns four servers, the last of which starts slowly. */
    private static Servers starting(double weight) {
        return Servers.of(fourServers(weight), 0, 1, 2, 3);
    }

    private static List<Server> fourServers(double lastWeight) {
        List<Server> all = new ArrayList<>();
        IntStream.range(0, 3).forEach(number -> all.add(new Server("s" + number, 1, 0)));
        all.add(new Server("s3", 1, 0).weighing(lastWeight));
        return all;
    }

    /** Some rules treat idle servers equally, or reduce the effect of weights: all results are in between. */
    @ParameterizedTest
    @MethodSource("weighted")
    void sharesLieBetweenThoseByWeightAndEvenOnes(PolicyProvider<?> policy) {
        for (int most : new int[] {FEW, MANY}) {
            List<Integer> sent =
                    new Traffic(policy).among(Farm.weighing(WEIGHTS)).send(REQUESTS, most);
            for (int server = 0; server < WEIGHTS.length; server++) {
                double fair = WEIGHTS[server] / 6.5;
                assertThat(share(sent, server))
                        .as("share of s%d with up to %d under way", server, most)
                        .isBetween(0.75 * Math.min(fair, 0.25), 1.3 * Math.max(fair, 0.25));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("weighted")
    void amongBusyServersTheHeavierGetsMore(PolicyProvider<?> policy) {
        List<Integer> sent = new Traffic(policy).among(Farm.weighing(WEIGHTS)).send(REQUESTS, MANY);
        assertThat(IntStream.of(3, 0, 1, 2).mapToObj(server -> share(sent, server)))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("unweighted")
    void aPolicyThatIgnoresWeightsDoesSo(PolicyProvider<?> policy) {
        for (int most : new int[] {FEW, MANY}) {
            assertThat(new Traffic(policy).among(Farm.weighing(WEIGHTS)).send(500, most))
                    .isEqualTo(new Traffic(policy).among(Farm.weighing(EQUAL)).send(500, most));
        }
    }

    @ParameterizedTest
    @MethodSource("slowing")
    void aServerThatStartsSlowlyGetsSomeButLess(PolicyProvider<?> policy) {
        double idle = share(new Traffic(policy).among(starting(0.1)).send(REQUESTS, FEW), 3);
        double busy = share(new Traffic(policy).among(starting(0.1)).send(REQUESTS, MANY), 3);
        assertThat(idle).as("share at low load").isBetween(0.02, 0.28);
        assertThat(busy).as("share at high load").isBetween(0.02, 0.15);
    }

    @ParameterizedTest
    @MethodSource("notSlowing")
    void slowStartChangesNothingWherePoliciesSaySo(PolicyProvider<?> policy) {
        assertThat(new Traffic(policy).among(starting(0.1)).send(500, FEW))
                .isEqualTo(new Traffic(policy).among(starting(1)).send(500, FEW));
    }

    /**
     * A retry avoids the server that failed. This must not bring that server's next turn closer than the additional
     * work of the other server does.
     */
    @ParameterizedTest
    @MethodSource("all")
    void aServerGainsNothingByBeingAvoided(PolicyProvider<?> policy) {
        for (int count : new int[] {2, 3, 10}) {
            List<Integer> unasked =
                    new Traffic(policy).among(Servers.alike(count)).sendTwiceIfToTheFirst(600, false);
            List<Integer> asked =
                    new Traffic(policy).among(Servers.alike(count)).sendTwiceIfToTheFirst(600, true);
            assertThat(share(asked, 0))
                    .as("share of first attempts among %d servers", count)
                    .isLessThan(share(unasked, 0) * 1.1 + 0.03);
        }
    }

    /** One server is replaced again and again. */
    @ParameterizedTest
    @MethodSource("spreading")
    void serversThatStayKeepTheirSharesWhenOthersComeAndGo(PolicyProvider<?> policy) {
        Traffic traffic = new Traffic(policy);
        List<Server> all = new ArrayList<>();
        List<Integer> sent = new ArrayList<>();
        for (int number = 0; number < 30; number++) {
            all.add(new Server("s" + number, 1, 0));
            if (number >= 3) {
                sent.addAll(traffic.among(Servers.of(all, 0, 1, 2, number)).send(100, 8));
            }
        }
        for (int server = 0; server < 3; server++) {
            assertThat(share(sent, server)).as("share of s%d", server).isBetween(0.17, 0.33);
        }
    }

    /** Without an eligible server there is no choice; once all are eligible again, they are used as before. */
    @ParameterizedTest
    @MethodSource("spreading")
    void allServersAreUsedAgainAfterThereWasNone(PolicyProvider<?> policy) {
        Traffic traffic = new Traffic(policy);
        traffic.among(Servers.alike(4)).send(100, 8);
        assertThat(traffic.among(Farm.some(EQUAL)).send(50, 8)).containsOnly(Policy.NOBODY);
        Servers panic = Servers.of(fourServers(1), new int[] {0, 1, 2, 3}, 4, true);
        List<Integer> sent = traffic.among(panic).send(REQUESTS, 8);
        for (int server = 0; server < 4; server++) {
            assertThat(share(sent, server)).as("share of s%d", server).isBetween(0.17, 0.33);
        }
    }

    /**
     * Two equally fast servers. One has more cores and may get more requests, but the other must not count as worse.
     */
    @ParameterizedTest
    @MethodSource("spreading")
    void coresMakeNoServerLookSlower(PolicyProvider<?> policy) {
        List<Integer> sent =
                new Traffic(policy).among(Servers.alike(2)).withCores(1, 4).send(REQUESTS, FEW);
        assertThat(share(sent, 0)).as("share of the server with one core").isBetween(0.15, 0.6);
    }
}
