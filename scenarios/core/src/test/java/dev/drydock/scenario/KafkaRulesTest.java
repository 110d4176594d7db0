package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TrialRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Static members, parked fetches and the broker's bounds, as in the source of Kafka 4.1.1 and of Spring for Apache Kafka 4.1.1. */
class KafkaRulesTest {
    private static final double SECOND = 1e9;

    private static TrialRecord queue(String kafka, String keys) {
        return trial("duration: 200s\nqueues: { jobs: { kafka: { " + kafka + " }, " + keys + " } }");
    }

    private static TrialRecord staticMembers(String kafka, String faults) {
        return queue(
                "partitions: 6, groupInstanceId: true, " + kafka,
                "publish: { constant: 10/s }, consumers: { count: 3, work: 10ms, faults: [ " + faults + " ] }");
    }

    private static double seconds(TrialRecord trial, String measure) {
        return trial.measures().get(measure) / SECOND;
    }

    private static double partOfSlowest(TrialRecord trial, String cause) {
        return trial.times().getFirst().parts().stream()
                        .filter(part -> part.cause().name().equals(cause))
                        .mapToDouble(part -> part.slowestNanos())
                        .sum()
                / SECOND;
    }

    /** GroupMetadataManager: updateStaticMemberThenRebalanceOrCompleteJoin and getOrMaybeSubscribeStaticConsumerGroupMember. */
    @ParameterizedTest
    @CsvSource({
        "assignor: range, drain",
        "assignor: range, crash",
        "assignor: cooperative-sticky, drain",
        "assignor: cooperative-sticky, crash",
        "groupProtocol: consumer, drain"
    })
    void aStaticMemberThatIsBackInTimeCausesNoRebalance(String kafka, String fault) {
        TrialRecord trial = staticMembers(kafka, "{ at: 20s, for: 7s, " + fault + ": s1 }");

        assertThat(trial.measures()).containsEntry("rebalances", 0.0).containsEntry("lost", 0.0);
        assertThat(seconds(trial, "pause.max")).isCloseTo(7, within(0.05));
        assertThat(trial.measures().get("duplicates") > 0).isEqualTo(fault.equals("crash"));
    }

    /** AbstractCoordinator.shouldSendLeaveGroupRequest and ConsumerMembershipManager.leaveGroupEpoch. */
    @ParameterizedTest
    @ValueSource(strings = {"groupProtocol: classic", "groupProtocol: consumer"})
    void thePartitionsOfAStaticMemberThatStaysAwayWaitForItsSession(String kafka) {
        TrialRecord trial = staticMembers(kafka, "{ at: 20s, drain: s2 }");

        assertThat(trial.measures()).containsEntry("rebalances", 1.0);
        assertThat(seconds(trial, "pause.max")).isBetween(40.0, 50.0);
        assertThat(trial.causes())
                .singleElement()
                .satisfies(
                        count -> assertThat(count.cause().reason()).contains("not back under the same name in time"));
    }

    /** GroupMetadataManager.throwIfInstanceIdIsUnreleased. */
    @Test
    void withTheProtocolConsumerTheNameOfACrashedMemberIsTakenUntilItsSessionExpires() {
        TrialRecord trial = staticMembers("groupProtocol: consumer", "{ at: 20s, for: 7s, crash: s1 }");

        assertThat(seconds(trial, "pause.max")).isBetween(40.0, 50.0);
        assertThat(trial.timeline())
                .filteredOn(event -> event.text().contains("s1 cannot join"))
                .singleElement()
                .satisfies(event -> assertThat(event.timeNanos() / SECOND).isEqualTo(27));
        assertThat(trial.measures()).containsEntry("lost", 0.0);
    }

    /** AbstractCoordinator.handlePollTimeoutExpiry: a static member sends no request to leave. */
    @ParameterizedTest
    @CsvSource({"classic, 20s, 0", "consumer, 20s, 0", "classic, 100s, 2", "consumer, 100s, 2"})
    void aStaticMemberThatDoesNotPollIsRemovedOnlyWithItsSession(String protocol, String hang, double rebalances) {
        TrialRecord trial = staticMembers(
                "maxPollInterval: 5s, groupProtocol: " + protocol,
                "{ at: 20s, for: " + hang + ", slow: s1, factor: 1000000 }");

        assertThat(trial.measures()).containsEntry("rebalances", rebalances).containsEntry("lost", 0.0);
        assertThat(trial.measures().get("duplicates")).isPositive();
    }

    /** GroupMetadataManager: completeClassicGroupJoin keeps static members, and expirePendingSync removes them. */
    @Test
    void aRebalanceEndsWithoutALateStaticMemberWhichKeepsItsShareForAnotherPollInterval() {
        TrialRecord trial = staticMembers(
                "sessionTimeout: 100s, maxPollInterval: 10s", "{ at: 10s, crash: s1 }, { at: 100s, crash: s2 }");

        assertThat(trial.measures()).containsEntry("rebalances", 2.0);
        assertThat(trial.timeline())
                .filteredOn(event -> event.text().contains("the rebalance ends"))
                .satisfiesExactly(
                        first -> {
                            assertThat(first.text()).endsWith("2 members");
                            assertThat(first.timeNanos() / SECOND).isBetween(117.0, 120.0);
                        },
                        second -> assertThat(second.timeNanos() / SECOND).isBetween(127.0, 133.1));
    }

    @ParameterizedTest
    @CsvSource({"stateful, classic, true", "stateful, consumer, true", "replicated, classic, false"})
    void onlyThePodsOfAStatefulSetKeepTheirNamesInAnUpdate(String kind, String protocol, boolean keep) {
        TrialRecord trial = ConsumerTrials.run(
                        "kubernetes",
                        "replicas: 2, kind: " + kind,
                        "kafka: { partitions: 4, groupInstanceId: true, groupProtocol: " + protocol + " }",
                        ConsumerTrials.UPDATE)
                .record();

        assertThat(trial.measures().get("rebalances") == 0).isEqualTo(keep);
        assertThat(seconds(trial, "pause.max")).isBetween(keep ? 0.1 : 35, keep ? 10.0 : 40);
        assertThat(trial.censored().containsKey("pause.max"))
                .as("the pause outlasts the load")
                .isEqualTo(!keep);
    }

    @Test
    void aContainerThatRestartsInItsPodKeepsItsName() {
        TrialRecord trial = ConsumerTrials.run(
                        "kubernetes",
                        "replicas: 2",
                        "kafka: { partitions: 4, groupInstanceId: true, maxAttempts: 1 }",
                        "queues.orders.poison={ at: [50s], crashFor: 1s }")
                .record();

        assertThat(trial.timeline())
                .filteredOn(event -> event.timeNanos() < 65 * SECOND)
                .anyMatch(event -> event.text().contains("is back as a static member"))
                .noneMatch(event -> event.text().contains("rebalance"));
    }

    @Test
    void everyChangeOfALargeGroupCountsAsARebalanceAlthoughSomeShareAnAssignment() {
        TrialRecord trial = queue(
                "partitions: 400, groupProtocol: consumer",
                "publish: { constant: 20/s }, consumers: { count: 400, work: 1ms, faults: [ { at: 5s, crash: 300 of all } ] }");

        assertThat(trial.measures()).containsEntry("rebalances", 300.0).containsEntry("lost", 0.0);
        assertThat(seconds(trial, "pause.max")).isBetween(45.0, 50.01);
    }

    /** GroupMetadataManager.tryCompleteInitialRebalanceElseSchedule. */
    @Test
    void theInitialDelayIsExtendedOnlyUpToThePollInterval() {
        TrialRecord trial = queue(
                "partitions: 2, initialRebalanceDelay: 10s, maxPollInterval: 14s",
                "publish: { constant: 1/s }, consumers: { count: 2, work: 1ms, faults: [ { at: 5s, for: 5s, drain: all } ] }");

        assertThat(seconds(trial, "pause.max")).isCloseTo(5 + 14, within(0.05));
    }

    /** The first message fails at each of four attempts of 20 ms, and each failure costs 1 ms. */
    private static TrialRecord retries(String kafka, String publish) {
        return queue("maxAttempts: 4, " + kafka, publish + ", poison: { at: [0s] }, consumers: { work: 20ms }");
    }

    /**
     * ClassicKafkaConsumer.poll fetches ahead, and AbstractFetch.prepareFetchRequests sends no second fetch. Spring's
     * FailedRecordTracker backs off before SeekUtils.doSeeks goes back.
     */
    @ParameterizedTest
    @CsvSource({
        "partitions: 1, 1.521",
        "fetchMaxWait: 2s, 6.021",
        "fetchMaxWait: 0s, 0.084",
        "backOff: 300ms, 1.521",
        "backOff: 1s, 3.084"
    })
    void aRetryOnAQuietTopicWaitsForTheParkedFetch(String kafka, double seconds) {
        assertThat(seconds(retries(kafka, "publish: { constant: 0.1/s }"), "age.max"))
                .isCloseTo(seconds, within(0.001));
    }

    @Test
    void aNewMessageAnswersTheParkedFetch() {
        assertThat(seconds(retries("partitions: 1", "publish: { constant: 10/s }"), "age.max"))
                .isBetween(0.3, 0.45);
    }

    /** Otherwise it would wait behind the poison message, which fails again. */
    @Test
    void theNewMessageOfAnotherPartitionComesBeforeTheRetry() {
        TrialRecord trial = queue(
                "partitions: 1000, maxAttempts: 50",
                "publish: { constant: 4/s }, poison: { at: [0s] }, consumers: { work: 20ms }");

        assertThat(trial.measures()).containsEntry("redelivered", 49.0);
        assertThat(seconds(trial, "sojourn.max")).isCloseTo(0.02, within(0.001));
    }

    @Test
    void noFetchIsParkedWhileTheClientHasMoreMessages() {
        assertThat(seconds(retries("maxPollRecords: 1", "backlog: 2"), "age.max"))
                .isLessThan(0.2);
    }

    /** SeekUtils.doSeeks also goes back to the rest of the poll when it skips the first record. */
    @Test
    void theMessagesBehindOneThatIsGivenUpWaitOnceMoreAndTheirTimeNamesTheFetch() {
        TrialRecord trial = retries("partitions: 1", "backlog: 2");

        assertThat(seconds(trial, "sojourn.max")).isCloseTo(2.02, within(0.01));
        assertThat(partOfSlowest(trial, "parked-fetch")).isCloseTo(4 * 0.479, within(0.01));
    }

    @Test
    void theTimeOfAMessageThatSucceedsLaterNamesTheFetch() {
        TrialRecord trial = queue(
                "partitions: 1",
                "publish: { constant: 0.2/s }, consumers: { work: 20ms, faults: [ { at: 9900ms, for: 200ms, errors: s1 } ] }");

        assertThat(partOfSlowest(trial, "parked-fetch")).isCloseTo(0.499, within(0.002));
        assertThat(trial.causes()).extracting(count -> count.cause().name()).containsExactly("handler-failed");
    }

    /** GroupCoordinatorService.joinGroup and GroupCoordinatorConfig. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sessionTimeout: 5s                              | minSessionTimeout: 5s     | its minSessionTimeout is 6 s
            sessionTimeout: 40m                             | maxSessionTimeout: 1h     | its maxSessionTimeout is 1800 s
            groupProtocol: consumer, sessionTimeout: 30s    | minSessionTimeout: 6s     | its minSessionTimeout is 45 s
            groupProtocol: consumer, sessionTimeout: 90s    | maxSessionTimeout: 2m     | its maxSessionTimeout is 60 s
            groupProtocol: consumer, heartbeatInterval: 1s  | minHeartbeatInterval: 1s  | its minHeartbeatInterval is 5 s
            groupProtocol: consumer, heartbeatInterval: 20s | maxHeartbeatInterval: 20s | its maxHeartbeatInterval is 15 s
            """)
    void noConsumerJoinsWithATimeOutsideTheBrokersBounds(String refused, String bound, String reason) {
        String keys = "publish: { constant: 1/s }, consumers: { work: 1ms }";

        assertThat(queue(refused, keys).causes()).singleElement().satisfies(count -> {
            assertThat(count.count()).isBetween(199L, 200L);
            assertThat(count.cause().reason()).contains(reason);
        });
        assertThat(queue(refused + ", " + bound, keys).measures()).containsEntry("lost", 0.0);
    }
}
