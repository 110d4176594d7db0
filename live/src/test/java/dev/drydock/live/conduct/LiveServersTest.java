package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.http.Draws;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.TestServers;
import dev.drydock.record.Disruption;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.Lateness;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiveServersTest {
    private static final long SECOND = 1_000_000_000;
    private static final Address NOWHERE = new Address("127.0.0.1", 9);
    private static final ProcessAddress AT = new ProcessAddress(NOWHERE, NOWHERE, NOWHERE, "");

    private final ControlPorts ports = new ControlPorts();
    private IdleProcess first;
    private LiveServers servers;
    private volatile boolean isContainer;
    private volatile boolean startsSlowly;
    private volatile boolean countedLosses;

    @BeforeEach
    void start() throws Exception {
        first = new IdleProcess("api-s1") {
            @Override
            public boolean takesAddressAlong() {
                return isContainer;
            }

            @Override
            public void start() {
                if (!startsSlowly) {
                    super.start();
                }
            }
        };
        ports.add(first, List.of("/control/server", "/control/silence"));
        ports.add("api-s2", List.of("/control/server"));
        ports.add("api-b1", List.of("/control/servers"));
        List<ServerPlace> places = List.of(
                new ServerPlace("s1", NOWHERE, 1, 0, 1, Delays.NONE),
                new ServerPlace("s2", NOWHERE, 1, 0, 1, Delays.NONE));
        List<Member> members = List.of(
                new Member("api-b1", Member.Kind.BALANCER, TestServers.among("random", places), AT, Member.Limits.NONE),
                new Member("api-s1", Member.Kind.SERVER, TestServers.server(0), AT, Member.Limits.NONE),
                new Member("api-s2", Member.Kind.SERVER, TestServers.server(1), AT, Member.Limits.NONE));
        servers = new LiveServers("api", members, ports.processes, ports.logbook, this::readCounters);
    }

    private void readCounters(List<String> hit) {
        if (hit.contains("api-s1")
                && ports.processes.isRunning("api-s1")
                && ports.lastBody("api-s1", "/control/silence") != null) {
            countedLosses = true;
        }
    }

    @AfterEach
    void end() {
        ports.close();
    }

    /** Sets the condition of the first server. */
    private void setTroubles(Trouble... troubles) {
        SortedMap<Integer, Condition> conditions = new TreeMap<>();
        conditions.put(0, Condition.of(List.of(troubles)));
        servers.change(conditions);
    }

    private double speed() {
        return ports.lastBody("api-s1", "/control/server").get("speed").asDouble();
    }

    private String listed() {
        return ports.lastBody("api-b1", "/control/servers").get("listed").toString();
    }

    @Test
    void aFaultThatDoesNotBeginDuringTheLoadIsMissing() throws InterruptedException {
        // The controller is so far behind that the load is over when the first fault begins.
        RunWorld world = new RunWorld(System.nanoTime() - 3 * SECOND, name -> new Draws(1));
        Crashes faults = new Crashes(2 * SECOND, SECOND, 5 * SECOND);
        faults.start(world, servers);
        world.runUntil(2 * SECOND);

        assertThat(faults.tooLate())
                .map(Miss::text)
                .satisfiesExactly(
                        delayed -> assertThat(delayed).isEqualTo("crash was delayed until after the load"),
                        planned -> assertThat(planned).startsWith("crash is planned for 5"));
    }

    private record Once(Distribution at, Optional<Distribution> every, Optional<Distribution> lasting)
            implements RecurringFaults.Recurring {}

    /** Crashes of the first server, which are only recorded. */
    private static final class Crashes extends RecurringFaults<Once, ServerMeans> {
        Crashes(long end, long... times) {
            super(
                    LongStream.of(times)
                            .mapToObj(at -> new Once(Distribution.constant(at), Optional.empty(), Optional.empty()))
                            .toList(),
                    "servers",
                    number -> new RandomStream(1),
                    end);
        }

        @Override
        protected List<Integer> select(Once fault, RandomStream random) {
            return List.of(0);
        }

        @Override
        protected String text(Once fault, String who) {
            return "crash " + who;
        }

        @Override
        protected Disruption disruption(Once fault) {
            return Disruption.of(Disruption.Target.SERVERS, Disruption.CRASH, "");
        }

        @Override
        protected String planned(Once fault) {
            return "crash";
        }

        @Override
        protected String name(int victim) {
            return "s1";
        }

        @Override
        protected Runnable begin(Once fault, List<Integer> hit, String what) {
            return () -> {};
        }
    }

    @Test
    @Tag("simulation")
    void aDrainedServerIsListedWhenItRunsAgain() {
        startsSlowly = true;
        setTroubles(new Trouble.Drain(), new Trouble.Crash(false));
        setTroubles();
        assertThat(listed()).isEqualTo("[1]");

        first.ready(System.nanoTime());

        HangGuard.await("a new list", () -> !listed().equals("[1]"));
        assertThat(listed()).isEqualTo("[0,1]");
    }

    @Test
    void aBlackHoleIsLoggedAsACause() {
        setTroubles(new Trouble.BlackHole());
        assertThat(ports.logbook.actions()).map(ControllerAction::text).containsExactly("SILENT");
    }

    @Test
    @Tag("simulation")
    void aKilledLocalServerCannotFallSilent() {
        setTroubles(new Trouble.Crash(false));
        assertThat(ports.logbook.missing()).isEmpty();
        setTroubles(new Trouble.Crash(false), new Trouble.Crash(true));
        assertThat(ports.logbook.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .endsWith("could not make it silent");
    }

    static Stream<Arguments> aFaultThatRanAndOneThatIsMissed() {
        return Stream.of(
                Arguments.of(new Trouble.Errors(0.01), new Trouble.Errors(0.9)),
                Arguments.of(new Trouble.Slow(2), new Trouble.Slow(3)));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("aFaultThatRanAndOneThatIsMissed")
    void aMildFaultDoesNotStandInForAStrongOneThatARestartMisses(Trouble mild, Trouble strong) {
        startsSlowly = true;
        setTroubles(mild);
        setTroubles(mild, new Trouble.Pause());
        setTroubles(mild, new Trouble.Pause(), new Trouble.Crash(false));
        setTroubles(mild, new Trouble.Pause());
        setTroubles(mild, strong);
        assertThat(ports.logbook.missing()).isEmpty();

        setTroubles(mild);

        assertThat(ports.logbook.missing()).hasSize(1);
    }

    @Test
    @Tag("simulation")
    void aFaultThatRanIsNotMissedWhenItEndsAfterTheLoad() {
        Trouble errors = new Trouble.Errors(0.2);
        startsSlowly = true;
        setTroubles(errors);
        setTroubles(errors, new Trouble.Crash(false));
        setTroubles(errors);
        servers.endLoad();
        setTroubles();

        assertThat(ports.logbook.missing()).isEmpty();
    }

    static List<Trouble> troublesOfARunningServer() {
        return List.of(
                new Trouble.Pause(),
                new Trouble.Slow(2),
                new Trouble.BlackHole(),
                new Trouble.Sinkhole(),
                new Trouble.Errors(0.5),
                new Trouble.Leak(0.5));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("troublesOfARunningServer")
    void aFaultIsMissingOnlyIfAllOfItFallsIntoARestart(Trouble trouble) {
        startsSlowly = true;
        setTroubles(trouble);
        setTroubles(trouble, new Trouble.Crash(false));
        setTroubles(trouble);
        setTroubles(new Trouble.Drain());
        setTroubles(trouble);
        assertThat(ports.logbook.missing()).isEmpty();

        setTroubles();

        assertThat(ports.logbook.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .endsWith("had no effect");
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("troublesOfARunningServer")
    void aFaultWithoutAnEndIsMissingIfTheRestartOutlastsTheLoad(Trouble trouble) {
        startsSlowly = true;
        setTroubles(new Trouble.Crash(false));
        setTroubles();
        setTroubles(trouble);

        servers.endLoad();

        assertThat(ports.logbook.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .endsWith("had no effect");
    }

    @ParameterizedTest
    @MethodSource("troublesOfARunningServer")
    void aFaultThatReachedItsServerMayOutlastTheLoad(Trouble trouble) {
        setTroubles(trouble);

        servers.endLoad();

        assertThat(ports.logbook.missing()).isEmpty();
    }

    @Test
    void aServerIsToldWhatIsWrongWithIt() {
        setTroubles(new Trouble.Slow(4), new Trouble.Errors(0.5));
        assertThat(speed()).isEqualTo(0.25);
        assertThat(ports.lastBody("api-s2", "/control/server")).isNull();
        setTroubles();
        assertThat(speed()).isEqualTo(1);
    }

    @Test
    void aServerThatIsPausedStopsWorkFirstAndIsToldAfterwardsWhatItMissed() {
        setTroubles(new Trouble.Slow(4));
        setTroubles(new Trouble.Slow(4), new Trouble.Pause());
        assertThat(ports.processes.isRunning("api-s1")).isFalse();
        setTroubles(new Trouble.Pause());
        assertThat(speed()).isZero();
        setTroubles();
        assertThat(ports.processes.isRunning("api-s1")).isTrue();
        assertThat(speed()).isEqualTo(1);
    }

    @Test
    void aFaultThatAServerRefusesIsMissingFromTheTrial() {
        setTroubles(new Trouble.Slow(4));
        assertThat(ports.logbook.missing()).isEmpty();
        ports.processes.commands().set("api-s2", "/control/unknown", List.of());
        assertThat(ports.logbook.missing())
                .map(Miss::text)
                .containsExactly("api-s2 did not accept a fault (/control/unknown)");
    }

    @Test
    void aRunningProcessThatDoesNotAnswerFailsTheRun() throws Exception {
        ports.add("api-s3", List.of("/control/alive"));
        ports.processes.health().checkAnswers("api-s3");
        assertThat(ports.failures).isEmpty();
        ports.processes.health().checkAnswers("api-b1");
        assertThat(ports.failures).singleElement().isInstanceOf(ProcessErrorException.class);
    }

    @Test
    void aServerThatIsDrainedIsListedNoMoreUntilThatIsOver() {
        setTroubles(new Trouble.Drain());
        assertThat(listed()).isEqualTo("[1]");
        setTroubles();
        assertThat(listed()).isEqualTo("[0,1]");
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(booleans = {false, true})
    void aServerIsKilledIfThatHasTheEffectOfItsCrash(boolean silent) {
        isContainer = silent;
        setTroubles(new Trouble.Crash(silent));
        assertThat(ports.processes.isUp("api-s1")).isFalse();
        assertThat(countedLosses).isEqualTo(silent);
        setTroubles();
        assertThat(ports.processes.lives("api-s1")).isEqualTo(2);
    }

    @Test
    @Tag("simulation")
    void aFrozenContainerIsKilledWithoutBeingAskedForItsLosses() {
        isContainer = true;
        setTroubles(new Trouble.Pause());
        setTroubles(new Trouble.Pause(), new Trouble.Crash(true));
        assertThat(ports.processes.isUp("api-s1")).isFalse();
        assertThat(ports.lastBody("api-s1", "/control/silence")).isNull();
    }

    @Test
    void aCrashedContainerKeepsItsAddressAndClosesItsPort() {
        isContainer = true;
        setTroubles(new Trouble.Pause());
        setTroubles(new Trouble.Pause(), new Trouble.Crash(false));
        assertThat(ports.processes.isRunning("api-s1")).isTrue();
        assertThat(ports.lastBody("api-s1", "/control/server").get("down").asBoolean())
                .isTrue();
        setTroubles();
        assertThat(ports.lastBody("api-s1", "/control/server").get("down").asBoolean())
                .isFalse();
    }

    @Test
    void aServerThatClosesItsPortGoesDownOnceForEachCrash() {
        isContainer = true;
        setTroubles(new Trouble.Crash(false));
        setTroubles(new Trouble.Crash(false), new Trouble.Slow(2));
        setTroubles();
        setTroubles(new Trouble.Crash(false));

        assertThat(ports.logbook.actions())
                .extracting(action -> (action.what() + " " + action.text()).strip())
                .containsExactly(
                        "CONDITION CRASHED",
                        "DOWN",
                        "CONDITION CRASHED",
                        "CONDITION WELL",
                        "CONDITION CRASHED",
                        "DOWN");
    }

    @Test
    void aLocalProcessActsASilentCrash() {
        setTroubles(new Trouble.Crash(true));
        assertThat(ports.lastBody("api-s1", "/control/server").get("silent").asBoolean())
                .isTrue();
        setTroubles();
        assertThat(ports.processes.lives("api-s1")).isEqualTo(1);
        assertThat(ports.processes.isRunning("api-s1")).isTrue();
    }

    @Test
    void aFaultThatAProcessAcceptsLateIsMissing() {
        ports.register("api-s2", "/control/stall", body -> {
            long until = System.nanoTime() + Lateness.MOST_NANOS;
            while (System.nanoTime() <= until) {
                LockSupport.parkNanos(until - System.nanoTime());
            }
            return null;
        });

        ports.processes.commands().set("api-s2", "/control/stall", Map.of());

        assertThat(ports.logbook.missing()).map(Miss::text).containsExactly("api-s2 took over 2 s to accept a fault");
    }
}
