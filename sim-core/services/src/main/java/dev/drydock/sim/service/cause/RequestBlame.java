package dev.drydock.sim.service.cause;

import dev.drydock.sim.registry.DiscoverySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One thing that cost a service's requests time or success. There is one object for each, so that counting allocates
 * nothing. It collects the servers and the circumstances that its cause will name.
 */
@SuppressWarnings("EnumOrdinal") // Arrays are indexed by constants.
public final class RequestBlame {
    final ServiceCauses owner;
    final int number;

    final Blamed what;

    private final long[] circumstances = new long[Circumstance.values().length];

    /** When requests were lost for it, also those of callers. */
    final LossTimes losses;

    /** When successful requests waited for it, in proportion to their waits; null unless they can have waited for the group. */
    LossTimes waits;

    /** Number of attempts that failed for it. */
    long attempts;

    /** Number of requests that failed for it. */
    long requests;

    /** Number of retries after attempts that failed for it. */
    long repetitions;

    /** The time after which a limit acted last. */
    long limitNanos;

    /** The rule by which a registry removes the servers; null if none does. */
    DiscoverySpec.Expiry expiry;

    /** By server: its weight in this. */
    double[] servers = {};

    private final List<RequestBlame> derived = new ArrayList<>();

    RequestBlame(ServiceCauses owner, int number, Blamed what) {
        this.owner = owner;
        this.number = number;
        this.what = what;

        this.losses = new LossTimes(owner.spec);
    }

    /** Notes a request that is lost for it, and so for all that it is derived from. */
    void lost(long arrived, long now) {
        losses.add(arrived, now);
        if (what instanceof Blamed.Limited limited) {
            limited.delay().lost(arrived, now);
        } else if (what instanceof Blamed.Called called) {
            called.blame().lost(arrived, now);
        }
    }

    void waited(long arrived, long nanos) {
        if (waits == null) {
            waits = new LossTimes(owner.spec);
        }
        waits.add(arrived, arrived + nanos, nanos / 1000);
    }

    boolean is(TimeUse use) {
        return what instanceof Blamed.Time time && time.use() == use;
    }

    /** Returns the limit that a delay has met; null if it is about something else. */
    Limit limit() {
        return what instanceof Blamed.Limited limited ? limited.limit() : null;
    }

    /** Returns the number of cases with a circumstance. */
    long cases(Circumstance circumstance) {
        return circumstances[circumstance.ordinal()];
    }

    /** Returns the most frequent of a range of circumstances; null if none occurred. */
    Circumstance usual(Circumstance from, Circumstance to) {
        int usual = from.ordinal();
        for (int each = usual; each <= to.ordinal(); each++) {
            usual = circumstances[each] > circumstances[usual] ? each : usual;
        }
        return circumstances[usual] == 0 ? null : Circumstance.values()[usual];
    }

    /** Returns its number in its service. */
    public int number() {
        return number;
    }

    /** Notes that a server has a part in it. */
    public RequestBlame at(int server, double weight) {
        if (server >= servers.length) {
            servers = Arrays.copyOf(servers, 2 * server + 1);
        }
        servers[server] += weight;
        return this;
    }

    /** Notes a circumstance of one case. */
    public RequestBlame under(Circumstance circumstance) {
        circumstances[circumstance.ordinal()]++;
        return this;
    }

    /** Notes the rule by which a registry removes the servers. */
    public void expires(DiscoverySpec.Expiry rule) {
        expiry = rule;
    }

    /** Notes a retry after an attempt that failed for it. */
    public void retried(boolean atSameServer) {
        repetitions++;
        if (atSameServer) {
            under(Circumstance.SAME_SERVER);
        }
    }

    @SuppressWarnings("ReferenceEquality") // There is one object for each.
    RequestBlame derive(ServiceCauses by, Limit limit) {
        for (int i = 0; i < derived.size(); i++) {
            if (derived.get(i).owner == by && derived.get(i).limit() == limit) {
                return derived.get(i);
            }
        }
        derived.add(by.add(limit == null ? new Blamed.Called(this) : new Blamed.Limited(limit, this)));
        return derived.getLast();
    }
}
