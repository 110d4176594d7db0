package dev.drydock.balance.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Servers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Active checks, panic, slow start and draining, sentence by sentence of Envoy's documentation. */
class ServerHealthTest {
    private static final CheckOptions CHECKS = CheckOptions.DEFAULTS;

    @Test
    void aNewServerIsInViewAfterOneCheckThatPassed() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS), 2);
        assertThat(fleet.view()).isEmpty();
        assertThat(fleet.health.checked(0, true, 0)).isTrue();
        assertThat(fleet.view()).containsExactly(0);
    }

    @Test
    void aNewServerWhoseFirstCheckFailedNeedsAsManyPassesAsAnyOther() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS), 1);
        fleet.health.checked(0, false, 0);
        assertThat(fleet.health.checked(0, true, 0)).isFalse();
        assertThat(fleet.health.checked(0, true, 0)).isTrue();
    }

    @Test
    void goesAfterSoManyFailuresInARowAndReturnsAfterSoManyPasses() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS), 1);
        fleet.health.checked(0, true, 0);
        check(fleet, false, false, true, false, false);
        assertThat(fleet.view()).containsExactly(0);
        check(fleet, false);
        assertThat(fleet.view()).isEmpty();
        check(fleet, true, false, true);
        assertThat(fleet.view()).isEmpty();
        check(fleet, true);
        assertThat(fleet.view()).containsExactly(0);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 1", "REJECTED, 1", "TIMED_OUT, 3", "UNROUTED, 3"})
    void anAnswerThatIsAnErrorCountsAtOnceAndNoAnswerUpToTheThreshold(Ended how, int checks) {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS), 1);
        fleet.health.checked(0, true, 0);
        for (int check = 1; check < checks; check++) {
            assertThat(fleet.health.checked(0, how, 0)).isFalse();
        }
        assertThat(fleet.health.checked(0, how, 0)).isTrue();
        assertThat(fleet.view()).isEmpty();
    }

    /** HAProxy 2.6.0, {@code set_server_check_status} in {@code check.c}; Envoy 1.36.4, {@code setUnhealthy} of a retriable status. */
    @Test
    void errorsCanCountLikeMissingAnswers() {
        CheckOptions fall = new CheckOptions(Duration.ofSeconds(1), Duration.ofSeconds(5), 3, 2, 0, true, true);
        Fleet fleet = new Fleet(HealthOptions.NONE.with(fall), 1);
        fleet.health.checked(0, true, 0);
        assertThat(fleet.health.checked(0, Ended.FAILED, 0)).isFalse();
        assertThat(fleet.health.checked(0, Ended.TIMED_OUT, 0)).isFalse();
        assertThat(fleet.health.checked(0, Ended.REJECTED, 0)).isTrue();
    }

    /** Envoy 1.36.4, {@code applySlowStartFactor} in {@code load_balancer_impl.cc}. */
    @Test
    void withoutAMinimumAWeightStartsAtThatOfTheFirstMillisecond() {
        assertThat(new SlowStart(Duration.ofSeconds(10), 1, 0).factorAfter(0)).isEqualTo(1e-4);
        assertThat(new SlowStart(Duration.ofSeconds(10), 0.001, 0).factorAfter(0))
                .isPositive();
    }

    /** Envoy assumes a capacity of 140 % of the healthy share; it panics below 100 %. */
    @ParameterizedTest
    @CsvSource({"1, 7, 5, false", "1, 7, 4, true", "0.7, 10, 7, false", "0.7, 10, 6, true", "0.9, 4, 3, false"})
    void fiveHealthyServersOfSevenAreNoReasonToPanic(double threshold, int listed, int healthy, boolean panics) {
        assertThat(new Panic(threshold, false).isDueAt(healthy, listed)).isEqualTo(panics);
    }

    @Test
    void withoutPanicNobodyIsInViewWhenNobodyIsHealthy() {
        assertThat(new Fleet(HealthOptions.NONE.with(CHECKS), 3).view()).isEmpty();
    }

    @Test
    void panicsBelowTheThresholdAndNotAtIt() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS).with(Panic.DEFAULTS), 4);
        assertThat(fleet.view()).containsExactly(0, 1, 2, 3);
        fleet.health.checked(0, true, 0);
        assertThat(fleet.health.isInPanic()).isTrue();
        fleet.health.checked(1, true, 0);
        assertThat(fleet.health.isInPanic()).isFalse();
        assertThat(fleet.view()).containsExactly(0, 1);
    }

    @Test
    void mayFailTheTrafficInPanic() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(CHECKS).with(new Panic(0.5, true)), 4);
        fleet.health.checked(0, true, 0);
        assertThat(fleet.health.isInPanic()).isTrue();
        assertThat(fleet.view()).isEmpty();
    }

    @Test
    void theWeightGrowsWithTheTimeSinceTheServerWasListed() {
        Fleet fleet = new Fleet(HealthOptions.NONE.with(new SlowStart(Duration.ofSeconds(100), 1, 0.1)), 2);
        fleet.list(0);
        fleet.until(200);
        fleet.list(0, 1);
        assertThat(fleet.health.view().weight(1)).isCloseTo(2 * 0.1, within(1e-12));
        fleet.until(250);
        assertThat(fleet.health.view().weight(1)).isCloseTo(2 * 0.5, within(1e-12));
        assertThat(fleet.health.view().weight(0)).isEqualTo(2);
        fleet.until(300);
        assertThat(fleet.health.view().weight(1)).isEqualTo(2);
        assertThat(fleet.health.tick(fleet.now + 1)).isFalse();
    }

    @Test
    void withAggressionTheWeightGrowsFasterAtFirst() {
        SlowStart start = new SlowStart(Duration.ofSeconds(100), 2, 0.1);
        assertThat(start.factorAfter(25 * Fleet.SECOND)).isCloseTo(0.5, within(1e-12));
        assertThat(start.factorAfter(0)).isCloseTo(0.1, within(1e-12));
        assertThat(new SlowStart(Duration.ofSeconds(2), 1, 0.1).factorAfter(0)).isEqualTo(0.1);
        assertThat(new SlowStart(Duration.ofMillis(4), 1, 0.1).factorAfter(0)).isEqualTo(0.25);
    }

    @Test
    void withActiveChecksAServerStartsSlowlyFromWhenItBecomesHealthy() {
        HealthOptions options = HealthOptions.NONE.with(CHECKS).with(new SlowStart(Duration.ofSeconds(100), 1, 0.1));
        Fleet fleet = new Fleet(options, 1);
        fleet.until(200);
        fleet.health.checked(0, true, fleet.now);
        fleet.until(250);
        assertThat(fleet.health.view().weight(0)).isCloseTo(1, within(1e-12));
    }

    @Test
    void aRunningServerStartsSlowlyOnlyAfterItWasUnhealthy() {
        ServerHealth health = new ServerHealth(
                HealthOptions.NONE.with(CHECKS).with(new SlowStart(Duration.ofSeconds(100), 1, 0.1)), 0);
        health.alreadyRunning(0);
        health.listed(List.of(new Servers.Server("s1", 1, 0)), new int[] {0}, 0);
        health.checked(0, true, 1);
        assertThat(health.view().weight(0)).isEqualTo(1);
        for (int check = 0; check < 20; check++) {
            health.checked(0, check >= 10, 2 + check);
        }
        assertThat(health.view().weight(0)).isEqualTo(0.1);
    }

    @Test
    void aServerThatLeavesIsOutOfViewAtOnce() {
        Fleet fleet = new Fleet(HealthOptions.NONE, 3);
        assertThat(fleet.list(0, 2)).isTrue();
        assertThat(fleet.view()).containsExactly(0, 2);
        assertThat(fleet.errors(1, 10)).isFalse();
        assertThat(fleet.list(0, 2)).isFalse();
    }

    @Test
    void aTinyWindowDoesNotTickWithoutEnd() {
        assertThat(new ServerHealth(HealthOptions.NONE.with(new SlowStart(Duration.ofNanos(1), 1, 0.1)), 0)
                        .intervalNanos())
                .isEqualTo(1_000_000);
    }

    @Test
    void ticksSoThatSweepsAreOnTime() {
        HealthOptions both =
                HealthOptions.NONE.with(EjectionOptions.DEFAULTS).with(new SlowStart(Duration.ofSeconds(150), 1, 0.1));
        ServerHealth health = new ServerHealth(both, 0);
        assertThat(10 * Fleet.SECOND % health.intervalNanos()).isZero();
        assertThat(health.intervalNanos()).isBetween(2 * Fleet.SECOND, 3 * Fleet.SECOND);
        assertThat(new ServerHealth(HealthOptions.NONE, 0).intervalNanos()).isZero();
    }

    @Test
    void saysWhatIsWrongWithOptions() {
        Duration second = Duration.ofSeconds(1);
        assertThatThrownBy(() -> new CheckOptions(second, Duration.ZERO, 1, 1)).hasMessageContaining("timeout");
        assertThatThrownBy(() -> new CheckOptions(second, second, 0, 1))
                .hasMessageContaining("unhealthyThreshold must be at least 1, not 0");
        assertThatThrownBy(() -> new Panic(-0.1, false))
                .hasMessageContaining("threshold must be between 0% and 100%, not -10%");
        assertThatThrownBy(() -> new SlowStart(second, 0, 0.1)).hasMessageContaining("aggression");
        assertThatThrownBy(() -> new SlowStart(second, 1, -0.1)).hasMessageContaining("minimumWeight must be");
    }

    private static void check(Fleet fleet, boolean... passed) {
        for (boolean one : passed) {
            fleet.health.checked(0, one, fleet.now);
        }
    }
}
