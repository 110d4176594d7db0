package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/** Information that balancers get from servers besides answers. */
public record Signals(
        @About("How old the balancers' information about all servers is: requests and work there.")
        InformationSpec information,

        @About("What probes of servers cost, for policies that probe.")
        ProbeSpec probes,

        @About("Which balancer an idle server reports to, for policies that use such reports.")
        IdleReports idleReports,

        @About("Time over which servers average the load that they report: the time constant of an exponential decay.")
        @Range(above = 0)
        long loadWindowNanos) {
    /** Information of this moment, probes that cost nothing. */
    public static final Signals DEFAULTS =
            new Signals(InformationSpec.LIVE, ProbeSpec.FREE, new IdleReports(1), 1_000_000_000L);

    /** Reports of servers that become idle. */
    public record IdleReports(
            @About(
                    value = "An idle server draws this many balancers and reports to the one with the fewest idle"
                            + " servers.",
                    byDefault = "1")
            @Range(min = 1)
            int choices) {
        public IdleReports {
            Bounds.check(IdleReports.class, choices);
        }
    }

    public Signals {
        Bounds.check(Signals.class, information, probes, idleReports, loadWindowNanos);
    }
}
