package dev.drydock.player.services;

import java.util.ArrayList;
import java.util.List;

/** Says in one sentence why a balancer chose a server. It continues after the name of the balancer. */
final class Reasons {
    /** With more servers than this, a sentence only names the extremes. */
    private static final int MOST_NAMED = 4;

    private final ServiceTape tape;
    private final Attempts attempts;
    private final Looks looks;

    Reasons(ServiceTape tape) {
        this.tape = tape;
        this.attempts = tape.attempts();
        this.looks = tape.looks();
    }

    /** Returns why the server of an attempt was chosen. */
    String why(int attempt) {
        int lane = attempts.lane(attempt);
        String own = tape.reason(attempts.why(attempt));
        if (lane < 0) {
            return own != null ? own : "found no server that it may use";
        }
        String name = tape.lanes().get(lane).name();
        int looked = attempts.looked(attempt);
        if (looked == 0) {
            return own == null ? "took " + name + ", and its policy does not say why" : own + ": " + name;
        }
        String seen = "looked at " + (looked <= MOST_NAMED ? named(attempt) : extremes(attempt)) + " and ";
        if (own == null) {
            return seen + "took " + name + guess(attempt, lane);
        }
        return seen + own + (looked > 2 ? ": " + name : "");
    }

    private String named(int attempt) {
        List<String> names = new ArrayList<>();
        for (int look = attempts.firstLook(attempt); look < attempts.firstLook(attempt + 1); look++) {
            names.add(name(look));
        }
        String last = names.removeLast();
        return names.isEmpty() ? last : String.join(", ", names) + " and " + last;
    }

    private String name(int look) {
        return tape.lanes().get(looks.lane(look)).name() + " (" + looks.text(look) + ")";
    }

    private String extremes(int attempt) {
        int lowest = attempts.firstLook(attempt);
        int highest = lowest;
        for (int look = lowest; look < attempts.firstLook(attempt + 1); look++) {
            lowest = looks.seen(look) < looks.seen(lowest) ? look : lowest;
            highest = looks.seen(look) >= looks.seen(highest) ? look : highest;
        }
        if (looks.seen(lowest) == looks.seen(highest)) {
            return attempts.looked(attempt) + " servers (each " + looks.text(lowest) + ")";
        }
        return attempts.looked(attempt) + " servers, from " + name(lowest) + " to " + name(highest) + ",";
    }

    /** Explains the choice of a policy that does not, as far as what it saw does. */
    private String guess(int attempt, int lane) {
        double chosen = Double.NaN;
        int lower = 0;
        int higher = 0;
        int equal = 0;
        for (int look = attempts.firstLook(attempt); look < attempts.firstLook(attempt + 1); look++) {
            chosen = looks.lane(look) == lane ? looks.seen(look) : chosen;
        }
        for (int look = attempts.firstLook(attempt); look < attempts.firstLook(attempt + 1); look++) {
            lower += looks.seen(look) < chosen ? 1 : 0;
            higher += looks.seen(look) > chosen ? 1 : 0;
            equal += looks.seen(look) == chosen ? 1 : 0;
        }
        if (lower > 0 || higher + equal < 2) {
            return "";
        }
        return equal == 1 ? ", the lowest" : higher == 0 ? ", one of equals" : ", one of the lowest";
    }

    /**
     * Says where what the policy saw was not true, because its information was old, and whether another server would
     * have been better; null if all was true. Only for policies that look at the requests at servers.
     */
    String hindsight(int attempt) {
        int wrong = -1;
        int shortest = -1;
        int chosen = -1;
        for (int look = attempts.firstLook(attempt); look < attempts.firstLook(attempt + 1); look++) {
            if (!looks.unit(look).equals("requests")) {
                return null;
            }
            double error = Math.abs(looks.seen(look) - looks.requests(look));
            wrong = error > (wrong < 0 ? 0 : Math.abs(looks.seen(wrong) - looks.requests(wrong))) ? look : wrong;
            shortest = shortest < 0 || looks.requests(look) < looks.requests(shortest) ? look : shortest;
            chosen = looks.lane(look) == attempts.lane(attempt) ? look : chosen;
        }
        if (wrong < 0) {
            return null;
        }
        String text = "Its information was old: "
                + tape.lanes().get(looks.lane(wrong)).name() + " really had "
                + Figures.count(looks.requests(wrong), "requests") + ", not " + Figures.of(looks.seen(wrong)) + ".";
        boolean worse = chosen >= 0 && looks.requests(shortest) < looks.requests(chosen);
        return worse
                ? text + " " + tape.lanes().get(looks.lane(shortest)).name() + " would have been the shorter queue."
                : text;
    }
}
