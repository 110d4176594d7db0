package dev.drydock.live.load;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.live.plan.StoreLoadPart.Contact;
import dev.drydock.live.plan.StoreLoadPart.Patience;
import dev.drydock.live.plan.StoreLoadPart.Site;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Load scripts for tests, and their results. */
public final class Runs {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;
    static final Patience PATIENT = new Patience(HangGuard.NANOS, HangGuard.NANOS, HangGuard.NANOS);

    private Runs() {}

    /** Returns this number of operations of all kinds on five keys, at equal intervals. */
    static StoreScript open(int count, long apart) {
        return new StoreScript(
                Longs.of(LongStream.range(0, count).map(i -> i * apart).toArray()),
                Longs.NONE,
                List.of(mixed(count, 1)));
    }

    /** Returns a script for clients without think time that execute all kinds of operations on five keys. */
    static StoreScript closed(int clients) {
        return new StoreScript(
                Longs.NONE,
                Longs.NONE,
                IntStream.range(0, clients).mapToObj(i -> mixed(500, i)).toList());
    }

    static StoreScript once(Kind kind) {
        return new StoreScript(Longs.of(0L), Longs.NONE, List.of(Longs.of(StoreScript.code(kind, 7))));
    }

    private static Longs mixed(int count, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Kind[] kinds = Kind.values();
        return Longs.of(LongStream.range(0, count)
                .map(i -> StoreScript.code(kinds[random.nextInt(kinds.length)], random.nextInt(5)))
                .toArray());
    }

    static StoreLoadPart part(StoreScript script, long until, Patience patience, Address... nodes) {
        return part(script, until, patience, Contact.LEADER, ClientLink.BARE, nodes);
    }

    static StoreLoadPart part(
            StoreScript script, long until, Patience patience, Contact contact, ClientLink link, Address... nodes) {
        SortedMap<Integer, Address> addresses = new TreeMap<>();
        SortedMap<Integer, ClientLink> links = new TreeMap<>();
        for (int i = 0; i < nodes.length; i++) {
            addresses.put(i + 1, nodes[i]);
            links.put(i + 1, link);
        }
        return new StoreLoadPart(
                script,
                until,
                16,
                addresses,
                List.copyOf(addresses.keySet()),
                List.of(new Site(links)),
                contact,
                patience,
                new LoadBounds(64, 1_000),
                0,
                1,
                Optional.empty());
    }

    /** Executes a load to its end. */
    static LoadResults play(StoreLoadPart part) {
        try (StoreLoad load = new StoreLoad(part)) {
            load.begin(System.nanoTime());
            awaitOver(load);
            return results(load);
        }
    }

    static void awaitOver(Generator load) {
        await(load, Generator.Progress::over);
    }

    /** Waits until a load has reached this progress. */
    static void await(Generator load, Predicate<Generator.Progress> far) {
        HangGuard.await("progress of the load", () -> far.test(load.progress()));
    }

    /** Returns the results so far of a generator in this process. */
    public static LoadResults results(Generator generator) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            generator.result(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return LoadResults.parse(out.toString(StandardCharsets.UTF_8).lines().toList());
    }

    /** Returns all operations of a store's clients, including the final reads, in order of invocation. */
    static History history(LoadResults results) {
        return new History(Stream.concat(results.operations().stream(), results.finalReads().stream())
                .map(Attempted::operation)
                .sorted(Comparator.comparingLong(Operation::invokedNanos))
                .toList());
    }
}
