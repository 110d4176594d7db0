package dev.drydock.engine.server;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/** A fault of a server while it lasts. Its keys in scenario files are derived from the kinds that have a description. */
public sealed interface Trouble {

    /** A name of one or two words, such as {@code black hole}. */
    String text();

    /**
     * The server is down. Requests that it holds fail at once, and new ones are refused; after a silent crash neither is
     * ever answered. When the fault ends, the server starts empty.
     */
    @About(value = "Stops servers, which lose their requests.", key = "crash")
    record Crash(
            @About(
                    value =
                            "Whether nothing is answered, as when a machine dies; otherwise requests that servers hold fail"
                                    + " and new ones are refused.",
                    byDefault = "false")
            boolean silent)
            implements Trouble {
        @Override
        public String text() {
            return silent ? "silent crash" : "crash";
        }
    }

    /** All cores of the server are slower. */
    @About(value = "Slows servers.", key = "slow")
    record Slow(
            @About(value = "How many times slower.", byDefault = "10") @Range(min = 1, max = 1e6)
            double factor) implements Trouble {
        public Slow {
            Bounds.check(Slow.class, factor);
        }

        @Override
        public String text() {
            return "slow";
        }
    }

    /** The server freezes; the requests that it holds wait, and so do new ones. */
    @About(value = "Freezes servers.", key = "pause")
    record Pause() implements Trouble {
        @Override
        public String text() {
            return "pause";
        }
    }

    /**
     * Discovery removes the server from its list at once; the server still serves the requests that it holds and those on
     * their way. When the fault ends, it is listed again.
     */
    @About(value = "Removes servers from the server list; they finish the requests they have.", key = "drain")
    record Drain() implements Trouble {
        @Override
        public String text() {
            return "drain";
        }
    }

    /** The server is shutting down: new requests are refused, and those that it holds are served. */
    record Closing() implements Trouble {
        @Override
        public String text() {
            return "closing";
        }
    }

    /** The machine of the server is cut off: nothing reaches it, and nothing leaves it. */
    record Cut() implements Trouble {
        @Override
        public String text() {
            return "cut";
        }
    }

    /**
     * The server accepts new requests and never answers them; earlier ones are served. When the fault ends, it forgets the
     * requests that it holds.
     */
    @About(value = "Makes servers accept requests and never answer them.", key = "blackHole")
    record BlackHole() implements Trouble {
        @Override
        public String text() {
            return "black hole";
        }
    }

    /** The server answers every request at once with an error, which takes no service time. */
    @About(value = "Makes servers answer every request at once with an error.", key = "sinkhole")
    record Sinkhole() implements Trouble {
        @Override
        public String text() {
            return "sinkhole";
        }
    }

    /** The server answers a share of requests at once with an error, which takes no service time. */
    @About(value = "Makes servers answer a share of requests at once with an error.", key = "errors")
    record Errors(
            @About(value = "Share of requests.", byDefault = "100%", unit = Unit.SHARE) @Range(above = 0)
            double share) implements Trouble {
        public Errors {
            Bounds.check(Errors.class, share);
        }

        @Override
        public String text() {
            return "errors";
        }
    }

    /** A share of the answers is lost, so that a count of requests in progress at the server stays too high for good. */
    @About(value = "Loses a share of the answers of servers.", key = "leak")
    record Leak(
            @About(value = "Share of answers.", byDefault = "100%", unit = Unit.SHARE) @Range(above = 0)
            double share) implements Trouble {
        public Leak {
            Bounds.check(Leak.class, share);
        }

        @Override
        public String text() {
            return "leak";
        }
    }
}
