package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.workload.Topology;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.IsolationLevel;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The load that clients put on a group of nodes. */
@About("the clients")
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record WorkloadSpec(
        @About(value = "Where the clients are and which nodes they ask.", byDefault = "{}")
        ClientSpec clients,

        @About(
                value = "When operations start. If services call the group, there are no others unless this is set.",
                byDefault = "{ poisson: 100/s }")
        ArrivalSpec arrivals,

        @About(
                value = "What the operations do; the shares add up to 100%.",
                byDefault = "{ read: 50%, write: 45%, cas: 5% }")
        OperationMix operations,

        @About(
                value = "The keys that they use. With more than 10 shards, the default has 100 for each.",
                byDefault = "{ zipf: { count: 1000, exponent: 0.99 } }")
        KeySpec keys,

        @About(
                value = "Approximate size of a written value; larger where values would not be unique otherwise.",
                key = "valueSize",
                byDefault = "8B",
                unit = Unit.BYTES)
        @Range(min = 1, max = 1 << 20)
        int valueBytes,

        @About(
                value =
                        "How long one attempt may take; then the same request goes to another node, unless resend is false.",
                byDefault = "2s")
        @Range(above = 0)
        long timeoutNanos,

        @About(
                value = "How long after its intended start an operation is given up, with an unknown outcome; at least"
                        + " timeout.",
                byDefault = "10s")
        long giveUpNanos,

        @About(
                value = "Whether a request is sent again after a timeout; if not, the operation ends with an unknown"
                        + " outcome. Default: true; false for libraries and programs, which may apply it twice.",
                example = "false")
        Optional<Boolean> resend,

        @About(
                value = "How long the trial goes on after its duration, without new operations or faults; faults that"
                        + " would end later end at once. Default: 10s if a check needs it, otherwise 0s.",
                example = "10s")
        @Range(min = 0, max = 1e15)
        OptionalLong quietNanos,

        @About(
                value =
                        "What the clients ask for, and so what is checked. All kinds but lin-kv need a library or a program"
                                + " as nodes. Default: lin-kv.",
                example = "lin-kv")
        Optional<WorkloadKind> kind,

        @About(value = "The neighbours that the kind broadcast suggests to nodes. Default: grid.", example = "tree4")
        Optional<Topology> topology,

        @About(
                value =
                        "Exactly these requests, in the order of their times, in place of arrivals, operations and keys.",
                example = "[{ at: 1s, to: n1, send: write k1 7 }]")
        Optional<List<ListedRequest>> requests,

        @About(
                value = "The level that transactions must keep. Default: strict-serializable.",
                example = "read-committed")
        Optional<IsolationLevel> consistency,

        @About(
                value =
                        "Number of keys that kafka and transactions use at a time; each is twice as popular as the one before. Default: 10.",
                example = "3")
        @Range(min = 1, max = 1_000_000)
        Optional<Integer> activeKeys,

        @About(
                value = "Number of writes after which kafka and transactions replace a key. Default: 16.",
                example = "100")
        @Range(min = 1)
        Optional<Integer> writesPerKey,

        @About(value = "The most reads and writes in one transaction. Default: 4.", example = "2")
        @Range(min = 1, max = 10_000)
        Optional<Integer> transactionLength) {
    /** The defaults of {@link #activeKeys}, {@link #writesPerKey} and {@link #transactionLength}, which are Maelstrom's. */
    public static final int ACTIVE_KEYS = 10;

    public static final int WRITES_PER_KEY = 16;
    public static final int TRANSACTION_LENGTH = 4;

    /** The defaults, without any arrivals: for a group whose only clients are the servers that call it. */
    public static final WorkloadSpec ONLY_CALLS = new WorkloadSpec(
            ClientSpec.EVERYWHERE,
            new ArrivalSpec.Trace(List.of()),
            new OperationMix(0.5, 0.45, 0.05),
            new KeySpec.Zipf(1000, 0.99),
            8,
            2_000_000_000L,
            10_000_000_000L);

    public WorkloadSpec {
        Bounds.check(
                WorkloadSpec.class,
                clients,
                arrivals,
                operations,
                keys,
                valueBytes,
                timeoutNanos,
                giveUpNanos,
                resend,
                quietNanos,
                kind,
                topology,
                requests,
                consistency,
                activeKeys,
                writesPerKey,
                transactionLength);
        if (giveUpNanos < timeoutNanos) {
            throw new IllegalArgumentException("giveUp must be at least timeout, the duration of one attempt");
        }
        requests = requests.map(List::copyOf);
        if (requests.isPresent()) {
            ListedLoad.check(requests.get(), kind.orElse(WorkloadKind.LIN_KV));
        }
    }

    /** Creates a load whose clients resend, and whose trial ends, as suits the protocol. */
    public WorkloadSpec(
            ClientSpec clients,
            ArrivalSpec arrivals,
            OperationMix operations,
            KeySpec keys,
            int valueBytes,
            long timeoutNanos,
            long giveUpNanos) {
        this(
                clients,
                arrivals,
                operations,
                keys,
                valueBytes,
                timeoutNanos,
                giveUpNanos,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns when operations start: at the times of the listed requests if it has any, otherwise as its arrivals say. */
    public ArrivalSpec starts() {
        return requests.<ArrivalSpec>map(listed -> new ArrivalSpec.Trace(
                        listed.stream().map(ListedRequest::atNanos).toList()))
                .orElse(arrivals);
    }

    /** Returns false if it starts no operations itself. */
    public boolean hasArrivals() {
        return !(starts() instanceof ArrivalSpec.Trace trace && trace.atNanos().isEmpty());
    }

    /** Returns its kind, which is lin-kv unless it is given. */
    public WorkloadKind kindOrDefault() {
        return kind.orElse(WorkloadKind.LIN_KV);
    }

    /** Returns true for every kind but lin-kv. */
    public boolean isKeyless() {
        return kindOrDefault() != WorkloadKind.LIN_KV;
    }

    /** Returns why a protocol cannot serve this kind, as a sentence that follows the key; empty if it can. */
    public Optional<String> whyNotFor(ProtocolProvider<?, ?, ?> protocol) {
        return Optional.of("must be lin-kv, not " + kindOrDefault().word() + ", because the protocol " + protocol.name()
                        + " knows only keys and values; remove the key, or run a program or a library as the nodes")
                .filter(any -> isKeyless() && !protocol.hostsGuests());
    }

    /** Returns true if clients do not look for another node when theirs turns them away. */
    public boolean stays() {
        return clients.stay().orElse(isKeyless());
    }

    /** Returns the topology that nodes are given; empty if its kind has none. */
    public Optional<Topology> givenTopology() {
        return Optional.of(topology.orElse(Topology.GRID)).filter(any -> kindOrDefault() == WorkloadKind.BROADCAST);
    }

    /** Returns the same load of another kind. */
    public WorkloadSpec with(WorkloadKind other) {
        return WorkloadSpecBuilder.builder(this).kind(Optional.of(other)).build();
    }

    /** Returns true if clients of this protocol send a request again after a timeout. */
    public boolean resendsTo(ProtocolProvider<?, ?, ?> protocol) {
        return resend.orElse(!protocol.hostsGuests());
    }

    /** Returns the same load from clients that do or do not resend. */
    public WorkloadSpec withResend(boolean again) {
        return WorkloadSpecBuilder.builder(this).resend(Optional.of(again)).build();
    }

    /** Returns the same load with a quiet ending of this length. */
    public WorkloadSpec withQuiet(long nanos) {
        return WorkloadSpecBuilder.builder(this)
                .quietNanos(OptionalLong.of(nanos))
                .build();
    }

    /** Returns the same load from other clients. */
    public WorkloadSpec with(ClientSpec others) {
        return WorkloadSpecBuilder.builder(this).clients(others).build();
    }

    /** Returns the same load on other keys. */
    public WorkloadSpec with(KeySpec others) {
        return WorkloadSpecBuilder.builder(this).keys(others).build();
    }
}
