package dev.drydock.balance.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.FakeContext;
import dev.drydock.balance.FakeRequest;
import dev.drydock.balance.Farm;
import dev.drydock.engine.balance.LoadLog;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Compares the choices from a log of changes with those of a scan. */
class LoadOrderTest {
    private static final List<Supplier<Policy>> POLICIES =
            List.of(JoinShortestQueue::policy, LeastWork::policy, Clairvoyant::policy);

    /** Gives a context this number of idle servers, and returns their log. */
    private static LoadLog logged(FakeContext context, int count) {
        context.requests = new int[count];
        context.work = new long[count];
        context.speeds = new double[count];
        Arrays.fill(context.speeds, 1);
        LoadLog log = new LoadLog(count, server -> context.requests[server] > 0);
        log.add(0, 1);
        context.changes = log;
        return log;
    }

    /** Lets a nanosecond pass, in which each server works at this pace. */
    private static void tick(FakeContext context, LoadLog log, int pace) {
        context.now++;
        for (int server = 0; server < context.work.length; server++) {
            if (context.requests[server] > 0 && context.work[server] <= 0) {
                context.requests[server] = 0;
                context.work[server] = 0;
                log.add(server);
            } else if (context.requests[server] > 0) {
                context.work[server] -= pace;
            }
        }
    }

    private static void send(FakeContext context, LoadLog log, int server, long work) {
        context.requests[server]++;
        context.work[server] += work;
        log.add(server);
    }

    @Property(tries = 60)
    void choosesAndDrawsAsAScanDoes(@ForAll long seed) {
        SplittableRandom world = new SplittableRandom(seed);
        int count = world.nextInt(30, 70);
        double step = List.of(0.0, 0.0, 1.0, 0.25, 0.1).get(world.nextInt(5));
        double[] weights =
                world.ints(count, 0, 3).mapToDouble(more -> 1 + more * step).toArray();
        FakeContext context = new FakeContext(seed);
        LoadLog log = logged(context, count);
        FakeContext plain = new FakeContext(seed);
        plain.requests = context.requests;
        plain.work = context.work;
        plain.speeds = context.speeds;
        Supplier<Policy> kind = POLICIES.get(world.nextInt(POLICIES.size()));
        Policy quick = kind.get();
        Policy scan = kind.get();
        int most = world.nextInt(count, 5 * count);
        int pace = 1;
        for (int i = 0; i < 600; i++) {
            if (i % 200 == 0) {
                Servers servers = Farm.some(
                        weights,
                        IntStream.range(0, count)
                                .filter(each -> world.nextInt(8) > 0)
                                .toArray());
                quick.servers(servers, context.now);
                scan.servers(servers, context.now);
            }
            if (i == 350) {
                log.add(0, ++pace);
            }
            if (i == 500) {
                context.speeds[1] = 2;
                log.add(1);
            }
            tick(context, log, world.nextInt(8) == 0 ? 0 : pace);
            Request request =
                    world.nextInt(20) == 0 ? FakeRequest.triedAt(2) : FakeRequest.ofSize(world.nextLong(most));
            int chosen = quick.pick(request, context);
            assertThat(chosen).isEqualTo(scan.pick(request, plain));
            send(context, log, chosen, Math.min(most, request.work()));
        }
        assertThat(context.random().nextLong()).isEqualTo(plain.random().nextLong());
    }

    @Test
    void idleServersAreDrawnAsByAScanAmongThousands() {
        FakeContext context = new FakeContext(1);
        LoadLog log = logged(context, 5_000);
        FakeContext plain = new FakeContext(1);
        plain.requests = context.requests;
        Policy quick = JoinShortestQueue.policy();
        Policy scan = JoinShortestQueue.policy();
        quick.servers(Servers.alike(5_000), 0);
        scan.servers(Servers.alike(5_000), 0);
        for (int i = 0; i < 200; i++) {
            int chosen = quick.pick(FakeRequest.ANY, context);
            assertThat(chosen).isEqualTo(scan.pick(FakeRequest.ANY, plain));
            send(context, log, chosen, 1);
        }
    }

    @Test
    void aChoiceAmongAThousandServersLooksAtAFew() {
        for (Supplier<Policy> kind : POLICIES) {
            SplittableRandom world = new SplittableRandom(1);
            FakeContext context = new FakeContext(1);
            LoadLog log = logged(context, 1_000);
            Policy policy = kind.get();
            policy.servers(Servers.alike(1_000), 0);
            for (int i = 0; i < 3_000; i++) {
                tick(context, log, 1);
                send(context, log, policy.pick(FakeRequest.ANY, context), world.nextLong(1_800));
            }
            assertThat(context.reads).isLessThan(10 * 3_000);
        }
    }
}
