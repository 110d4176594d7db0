package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.contract.ContractCheck;
import dev.drydock.check.schedule.contract.PolicyContract;
import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Goal: the contract accepts a correct policy, and each of its checks finds a mistake. Method: a toy, one mistake at a time. */
class PolicyContractTest {
    /** Chooses the server with the fewest attempts under way. */
    private static class Fewest implements Policy {
        private Servers servers = Servers.alike(0);
        int[] underWay = new int[0];

        @Override
        public void servers(Servers now, long at) {
            servers = now;
            underWay = java.util.Arrays.copyOf(underWay, now.limit());
        }

        @Override
        public int pick(Request request, Context context) {
            int best = NOBODY;
            for (int i = 0; i < servers.count(); i++) {
                int server = servers.at(i);
                if (best == NOBODY || cost(server, request) < cost(best, request)) {
                    best = server;
                }
            }
            return best;
        }

        int cost(int server, Request request) {
            return underWay[server] + (request.wasTriedAt(server) ? 1_000_000 : 0);
        }

        @Override
        public void started(int server, long now) {
            underWay[server]++;
        }

        @Override
        public void finished(int server, Ended ended, long latencyNanos, long now) {
            underWay[server]--;
        }
    }

    record Options(
            @About("The number of servers to look at.") int choices) {}

    private record Provider(String summary, Supplier<Policy> policies, boolean isChecking)
            implements PolicyProvider<Options> {
        Provider(Supplier<Policy> policies) {
            this("a toy", policies, true);
        }

        @Override
        public String name() {
            return "fewest";
        }

        @Override
        public String source() {
            return "a test";
        }

        @Override
        public Options defaults() {
            return new Options(2);
        }

        @Override
        public Policy create(Options options, Setup setup) {
            if (options.choices() < 1) {
                throw new IllegalArgumentException(isChecking ? "choices must be at least 1" : "no");
            }
            return policies.get();
        }
    }

    @Test
    void aCorrectPolicyKeepsIt() {
        assertThatCode(new PolicyContract<>(new Provider(Fewest::new))::run).doesNotThrowAnyException();
    }

    @Test
    void aKeptPromiseSaysWhatWasTried() {
        assertThat(new PolicyContract<>(new Provider(Fewest::new)).checks())
                .filteredOn(check -> check.name().equals("Picks Eligible Servers"))
                .singleElement()
                .satisfies(check -> assertThat(check.verdict().detail())
                        .matches("kept; checked 20 schedules of 400 events, with [1-9],[0-9]{3} chosen servers"));
    }

    @Test
    void aPolicyThatChoosesNothingKeepsNoPromiseAboutItsWork() {
        Provider idle = new Provider(() -> new Fewest() {
            @Override
            public int pick(Request request, Context context) {
                return NOBODY;
            }
        });

        assertThat(new PolicyContract<>(idle).checks())
                .filteredOn(check -> check.problem().isEmpty())
                .extracting(ContractCheck::name)
                .doesNotContain(
                        "Picks Eligible Servers", "Avoids Tried Servers", "Deterministic", "Forgets Ended Attempts");
    }

    /** A mistake, and the check that must find it. */
    private record Case(String check, String mistake, Provider provider) {}

    @TestFactory
    Stream<DynamicTest> eachCheckFindsItsMistake() {
        int[] shared = {0};
        return Stream.of(
                        new Case("Describes Itself", "no summary", new Provider("", Fewest::new, true)),
                        new Case("Refuses Bad Options", "an unclear message", new Provider("a", Fewest::new, false)),
                        new Case("Picks Eligible Servers", "any number", new Provider(() -> new Fewest() {
                            @Override
                            public int pick(Request request, Context context) {
                                return 0;
                            }
                        })),
                        new Case("Avoids Tried Servers", "the same again", new Provider(() -> new Fewest() {
                            @Override
                            int cost(int server, Request request) {
                                return underWay[server];
                            }
                        })),
                        new Case("Declares What It Hears", "requests", asking(context -> context.requestsAt(0))),
                        new Case("Declares What It Hears", "work", asking(context -> context.workAt(0))),
                        new Case("Declares What It Hears", "probes", asking(context -> context.probe(0))),
                        new Case("Deterministic", "instances share something", new Provider(() -> new Fewest() {
                            @Override
                            int cost(int server, Request request) {
                                return super.cost(server, request) + (server + shared[0]++) % 3;
                            }
                        })),
                        new Case("Forgets Ended Attempts", "errors count for ever", new Provider(() -> new Fewest() {
                            @Override
                            public void finished(int server, Ended ended, long latencyNanos, long now) {
                                underWay[server] -= ended.isOk() ? 1 : 0;
                            }
                        })))
                .map(one -> DynamicTest.dynamicTest(one.check() + ": " + one.mistake(), () -> assertFound(one)));
    }

    private static Provider asking(Consumer<Context> question) {
        return new Provider(() -> new Fewest() {
            @Override
            public int pick(Request request, Context context) {
                question.accept(context);
                return super.pick(request, context);
            }
        });
    }

    private static void assertFound(Case one) {
        ContractCheck check = new PolicyContract<>(one.provider())
                .checks().stream()
                        .filter(each -> each.name().equals(one.check()))
                        .findFirst()
                        .orElseThrow();
        assertThatThrownBy(check::run).isInstanceOf(AssertionError.class).hasMessageStartingWith(one.check());
    }
}
