package dev.drydock.sim.service.queue.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.kafka.KafkaSpec.Assignor;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.PartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import org.apache.kafka.coordinator.group.assignor.RangeAssignor;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;
import org.apache.kafka.coordinator.group.modern.Assignment;
import org.apache.kafka.coordinator.group.modern.GroupSpecImpl;
import org.apache.kafka.coordinator.group.modern.MemberSubscriptionAndAssignmentImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the model's partitioner and assignors with Kafka's own classes, which need no broker. */
class KafkaLibraryTest {
    private static final int MOST_MEMBERS = 9;

    @Test
    void knownKeysHaveTheirMeasuredPartitions() {
        assertThat(Stream.of("user-1", "order-42", "a", "hello").map(key -> Partitioner.of(key, 12)))
                .containsExactly(8, 0, 4, 9);
        assertThat(Partitioner.murmur2("a".getBytes(UTF_8))).isEqualTo(-1_563_381_124);
    }

    @Test
    void keysOfAnyLengthAndAlphabetGoToTheSamePartitions() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            int[] letters = random.ints(i % 40, 0, i % 3 == 0 ? 0x3000 : 0x80).toArray();
            String key = new String(letters, 0, letters.length);
            int partitions = 1 + random.nextInt(1_000);
            assertThat(Partitioner.of(key, partitions))
                    .as(key)
                    .isEqualTo(BuiltInPartitioner.partitionForKey(key.getBytes(UTF_8), partitions));
        }
    }

    @ParameterizedTest
    @CsvSource({"16384, 1024, 16", "16384, 1000, 17", "100, 500, 1"})
    void withoutKeysTheProducerFillsOnePartitionAtATime(int batchSize, int messageSize, int run) {
        int partitions = 10_000;
        Partitioner model = new Partitioner(
                KafkaSpec.DEFAULTS
                        .withPartitions(partitions)
                        .withIgnoreKeys(true)
                        .withBatchSize(batchSize)
                        .withMessageSize(messageSize),
                List.of(),
                new Simulation(1).stream("producer"));
        int[] chosen = IntStream.range(0, 20 * run).map(each -> model.next(7)).toArray();
        assertThat(IntStream.range(1, chosen.length).filter(at -> chosen[at] != chosen[at - 1]))
                .containsExactlyElementsOf(
                        IntStream.range(1, 20).mapToObj(batch -> batch * run).toList());
    }

    /** What a real assignor does. Members' names are single letters, which a hash table keeps in order, as the model does. */
    private interface Real {
        Map<String, List<Integer>> assign(int topics, int partitions, SortedMap<String, List<Integer>> before);
    }

    private interface Comparison {
        void check(List<List<Integer>> before, List<List<Integer>> model, List<List<Integer>> real);
    }

    /** Lets members join and leave groups of many sizes, and compares each assignment. */
    private static void compare(Assignor assignor, Real real, Comparison comparison) {
        Random random = new Random(1);
        for (int topics = 1; topics <= 3; topics++) {
            for (int partitions : List.of(1, 2, 3, 5, 7, 12, 16, 31)) {
                SortedMap<String, List<Integer>> group = new TreeMap<>();
                for (int round = 0; round < 12; round++) {
                    for (int changes = 1 + random.nextInt(3); changes > 0 || group.isEmpty(); changes--) {
                        String member = Character.toString('a' + random.nextInt(MOST_MEMBERS));
                        if (group.remove(member) == null) {
                            group.put(member, List.of());
                        }
                    }
                    List<List<Integer>> before = List.copyOf(group.values());
                    group.putAll(real.assign(topics, partitions, group));
                    comparison.check(
                            before,
                            sorted(Assignors.assign(assignor, topics, partitions, before)),
                            sorted(group.values()));
                }
            }
        }
    }

    private static List<List<Integer>> sorted(Collection<List<Integer>> assignment) {
        return assignment.stream().map(own -> own.stream().sorted().toList()).toList();
    }

    private static void same(List<List<Integer>> before, List<List<Integer>> model, List<List<Integer>> real) {
        assertThat(model).as("after %s", before).isEqualTo(real);
    }

    @ParameterizedTest
    @EnumSource(names = {"RANGE", "ROUNDROBIN", "STICKY"})
    void eagerAssignorsGiveTheSamePartitions(Assignor assignor) {
        compare(
                assignor,
                (topics, partitions, before) -> ofClient(assignor, topics, partitions, before),
                KafkaLibraryTest::same);
    }

    /** The real one holds back the partitions that change their owner; in the model, the group does that. */
    @Test
    void theCooperativeAssignorKeepsAndGivesTheSamePartitions() {
        compare(
                Assignor.COOPERATIVE_STICKY,
                (topics, partitions, before) -> ofClient(Assignor.COOPERATIVE_STICKY, topics, partitions, before),
                (before, model, real) -> {
                    List<Integer> owned = before.stream().flatMap(List::stream).toList();
                    same(
                            before,
                            IntStream.range(0, model.size())
                                    .mapToObj(member -> model.get(member).stream()
                                            .filter(each -> before.get(member).contains(each) || !owned.contains(each))
                                            .toList())
                                    .toList(),
                            real);
                });
    }

    @Test
    void theBrokersRangeAssignorGivesTheSamePartitions() {
        compare(
                Assignor.RANGE,
                (topics, partitions, before) -> ofBroker(new RangeAssignor(), topics, partitions, before),
                KafkaLibraryTest::same);
    }

    /** Which partitions the real one picks depends on random ids. */
    @Test
    void theUniformAssignorIsAsEvenAndMovesAsFew() {
        compare(
                Assignor.UNIFORM,
                (topics, partitions, before) -> ofBroker(new UniformAssignor(), topics, partitions, before),
                (before, model, real) -> {
                    assertThat(model.stream().map(List::size))
                            .containsExactlyInAnyOrderElementsOf(
                                    real.stream().map(List::size).toList());
                    assertThat(kept(before, model)).as("kept of %s", before).isEqualTo(kept(before, real));
                });
    }

    private static long kept(List<List<Integer>> before, List<List<Integer>> after) {
        return IntStream.range(0, before.size())
                .mapToLong(member -> after.get(member).stream()
                        .filter(before.get(member)::contains)
                        .count())
                .sum();
    }

    private static Map<String, List<Integer>> ofClient(
            Assignor assignor, int topics, int partitions, Map<String, List<Integer>> before) {
        List<String> names =
                IntStream.range(0, topics).mapToObj(topic -> "topic" + topic).toList();
        List<TopicPartition> all = IntStream.range(0, topics * partitions)
                .mapToObj(each -> new TopicPartition(names.get(each / partitions), each % partitions))
                .toList();
        Map<String, Subscription> subscriptions = new TreeMap<>();
        before.forEach((member, had) -> {
            List<TopicPartition> owned = had.stream().map(all::get).toList();
            ConsumerPartitionAssignor own = RealConsumer.classic(assignor);
            own.onAssignment(new ConsumerPartitionAssignor.Assignment(owned), generation(member));
            subscriptions.put(
                    member,
                    new Subscription(names, own.subscriptionUserData(Set.copyOf(names)), owned, 1, Optional.empty()));
        });
        Node[] none = {};
        Cluster cluster = new Cluster(
                "test",
                List.of(),
                all.stream()
                        .map(each -> new PartitionInfo(each.topic(), each.partition(), null, none, none))
                        .toList(),
                Set.of(),
                Set.of());
        Map<String, List<Integer>> after = new TreeMap<>();
        RealConsumer.classic(assignor)
                .assign(cluster, new GroupSubscription(subscriptions))
                .groupAssignment()
                .forEach((member, got) -> after.put(
                        member, got.partitions().stream().map(all::indexOf).toList()));
        return after;
    }

    @SuppressWarnings({"deprecation", "removal"
    }) // Outside a real group, there is no other way to tell an assignor what it had.
    private static ConsumerGroupMetadata generation(String member) {
        return new ConsumerGroupMetadata("group", 1, member, Optional.empty());
    }

    private static Map<String, List<Integer>> ofBroker(
            PartitionAssignor assignor, int topics, int partitions, Map<String, List<Integer>> before) {
        List<Uuid> ids =
                IntStream.range(0, topics).mapToObj(topic -> new Uuid(7, topic)).toList();
        Map<String, MemberSubscriptionAndAssignmentImpl> members = new TreeMap<>();
        Map<Uuid, Map<Integer, String>> owners = new HashMap<>();
        before.forEach((member, had) -> {
            Map<Uuid, Set<Integer>> owned = new HashMap<>();
            for (int each : had) {
                owned.computeIfAbsent(ids.get(each / partitions), id -> new HashSet<>())
                        .add(each % partitions);
                owners.computeIfAbsent(ids.get(each / partitions), id -> new HashMap<>())
                        .put(each % partitions, member);
            }
            members.put(
                    member,
                    new MemberSubscriptionAndAssignmentImpl(
                            Optional.empty(), Optional.empty(), Set.copyOf(ids), new Assignment(owned)));
        });
        SubscribedTopicDescriber describer = new SubscribedTopicDescriber() {
            @Override
            public int numPartitions(Uuid topic) {
                return partitions;
            }

            @Override
            public Set<String> racksForPartition(Uuid topic, int partition) {
                return Set.of();
            }
        };
        Map<String, List<Integer>> after = new TreeMap<>();
        assignor.assign(new GroupSpecImpl(members, SubscriptionType.HOMOGENEOUS, owners), describer)
                .members()
                .forEach((member, got) -> after.put(
                        member,
                        got.partitions().entrySet().stream()
                                .flatMap(topic -> topic.getValue().stream()
                                        .map(each -> ids.indexOf(topic.getKey()) * partitions + each))
                                .toList()));
        return after;
    }
}
