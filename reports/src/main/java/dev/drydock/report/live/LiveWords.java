package dev.drydock.report.live;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Agreement;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.LiveMeasure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Wording of comparisons between a live run and its simulation. */
final class LiveWords {
    /** Not in the catalogue of measures, because it is computed over all losses of a leader, not over trials. */
    private static final String LEADERLESS_MEDIAN = "leaderless.median";

    private static final int MOST_NAMED = 3;

    /** Times the width of the tolerance from which an interval is not shown. */
    private static final int VAGUE = 2;

    private LiveWords() {}

    static String phrase(LiveMeasure key) {
        return key.measure().phrase() + (key.everywhere() ? "" : " (where both runs have one)");
    }

    static String title(Compared compared) {
        if (compared.name().equals(LEADERLESS_MEDIAN)) {
            return "Leaderless time, median";
        }
        return Measures.named(compared.name())
                .filter(measure -> measure.unit() == compared.unit())
                .map(Measure::title)
                .orElseGet(() -> Character.isDigit(compared.name().charAt(0))
                        ? "Leaderless time after the " + ordinal(compared)
                        : compared.name());
    }

    /** Converts the name {@code 2. crash} to {@code 2nd fault: crash}. */
    private static String ordinal(Compared compared) {
        int dot = compared.name().indexOf('.');
        if (dot < 1) {
            return compared.name();
        }
        String number = compared.name().substring(0, dot);
        boolean teens = number.length() > 1 && number.charAt(number.length() - 2) == '1';
        String ending = teens
                ? "th"
                : switch (number.charAt(number.length() - 1)) {
                    case '1' -> "st";
                    case '2' -> "nd";
                    case '3' -> "rd";
                    default -> "th";
                };
        return number + ending + " fault: " + compared.name().substring(dot + 2);
    }

    /** Ratio of measured to simulated value, such as {@code × 1.12}. */
    static String apart(Compared compared) {
        if (compared.apart() == null) {
            return "–";
        }
        return one(compared, compared.apart().value());
    }

    /** Returns true if the trials are so few that there is no interval, or one far wider than the tolerance. */
    static boolean isVague(Compared compared) {
        return compared.status() == Status.UNDECIDED
                && compared.apart() != null
                && (!hasInterval(compared)
                        || compared.apart().high() - compared.apart().low() > VAGUE * 2 * compared.tolerance());
    }

    static boolean hasInterval(Compared compared) {
        return compared.apart() != null
                && compared.apart().low() < compared.apart().high();
    }

    /** Interval of that ratio. */
    static String interval(Compared compared) {
        if (!hasInterval(compared)) {
            return "";
        }
        return one(compared, compared.apart().low()) + " – "
                + one(compared, compared.apart().high());
    }

    private static String one(Compared compared, double value) {
        return compared.basis() == Basis.RATIO
                ? "× " + String.format(Locale.ROOT, value < 9.995 ? "%.2f" : "%.1f", value)
                : String.format(Locale.ROOT, "%+.1f points", 100 * value).replace('-', '−');
    }

    static String tolerance(Compared compared) {
        String share = Quantities.percent(compared.tolerance());
        return "± " + (compared.basis() == Basis.RATIO ? share : share.replace(" %", " points"));
    }

    static Verdict.Status verdict(Status status) {
        return switch (status) {
            case INSIDE -> Verdict.Status.HELD;
            case OUTSIDE -> Verdict.Status.BROKEN;
            case UNDECIDED -> Verdict.Status.UNDECIDED;
        };
    }

    static String word(Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    static boolean isMeasured(LiveComparison.Pair pair) {
        return pair.measured().samples() > 0;
    }

    static String agreement(LiveComparison.Pair pair) {
        return switch (pair.agreement()) {
            case AGREES -> "same";
            case LEANS -> "same, not significant";
            case LEANS_AWAY -> isMeasured(pair) ? "tied or opposite, not significant" : "no value";
            case CONTRADICTS -> "opposite";
        };
    }

    static Verdict.Status verdict(Agreement agreement) {
        return switch (agreement) {
            case AGREES -> Verdict.Status.HELD;
            case LEANS, LEANS_AWAY -> Verdict.Status.UNDECIDED;
            case CONTRADICTS -> Verdict.Status.BROKEN;
        };
    }

    /** Summary such as {@code 12 of 14 measures are inside their tolerance, 1 outside, 1 undecided.} */
    static String sentence(LiveComparison comparison) {
        long count = all(comparison).count();
        long inside = count(comparison, Status.INSIDE);
        long outside = count(comparison, Status.OUTSIDE);
        long undecided = count(comparison, Status.UNDECIDED);
        if (count == 0) {
            return "The two runs share no measure that has a tolerance.";
        }
        List<String> parts = new ArrayList<>();
        parts.add(Quantities.count(inside) + " of " + Quantities.count(count) + " measures are within their tolerance");
        if (outside > 0) {
            parts.add(Quantities.count(outside) + " outside");
        }
        if (undecided > 0) {
            parts.add(Quantities.count(undecided) + " undecided");
        }
        return String.join(", ", parts) + ".";
    }

    /** Names the measures beyond the key ones that are outside their tolerance, so that none is dropped in silence. */
    static String others(LiveComparison comparison, List<LiveMeasure> keys) {
        List<String> shown = keys.stream().map(key -> key.measure().name()).toList();
        List<Compared> others =
                all(comparison).filter(each -> !shown.contains(each.name())).toList();
        long count = others.stream().map(Compared::name).distinct().count();
        List<String> outside = others.stream()
                .filter(each -> each.status() == Status.OUTSIDE)
                .map(LiveWords::title)
                .distinct()
                .toList();
        if (count == 0) {
            return "";
        }
        String opening = CountText.grouped(count, "more measure was", "more measures were") + " compared";
        if (outside.isEmpty()) {
            return opening + ".";
        }
        return opening + ", with " + outside.size() + " out of tolerance: " + ListText.first(outside, MOST_NAMED, "; ")
                + ".";
    }

    /** Summarises how the pairs of a ranking came out live. */
    static String sentence(Ranking ranking) {
        String opening =
                "For the " + Measures.named(ranking.measure()).orElseThrow().phrase() + ", the simulation";
        int pairs = ranking.pairs().size();
        if (pairs == 0) {
            return opening + " finds no significant difference.";
        }
        if (pairs == 1) {
            LiveComparison.Pair only = ranking.pairs().getFirst();
            return opening + " puts " + only.left() + " ahead of " + only.right()
                    + switch (only.agreement()) {
                        case AGREES -> ", as does the live run.";
                        case LEANS -> ", as does the live run, but not significantly.";
                        case LEANS_AWAY ->
                            isMeasured(only)
                                    ? ". The live run shows no significant difference."
                                    : ". A live trial has no value for it.";
                        case CONTRADICTS -> ". The live run significantly reverses that order.";
                    };
        }
        long agree = count(ranking, Agreement.AGREES);
        long contrary = count(ranking, Agreement.CONTRADICTS);
        long opposite = contrary + count(ranking, Agreement.LEANS_AWAY);
        return opening + " ranks " + CountText.of(pairs, "pair") + " of variants. Live, "
                + (pairs - opposite) + " had the same order (" + agree + " significantly)"
                + (opposite == 0
                        ? "."
                        : " and " + opposite
                                + (ranking.pairs().stream().allMatch(LiveWords::isMeasured)
                                        ? " had "
                                        : " had no value, ")
                                + "a tie or the reverse order (" + contrary + " significantly).");
    }

    private static long count(Ranking ranking, Agreement agreement) {
        return ranking.pairs().stream()
                .filter(pair -> pair.agreement() == agreement)
                .count();
    }

    private static long count(LiveComparison comparison, Status status) {
        return all(comparison).filter(each -> each.status() == status).count();
    }

    /** Returns all comparisons, except those that are 0 in both runs. */
    static Stream<Compared> all(LiveComparison comparison) {
        return comparison.variants().stream()
                .flatMap(variant -> Stream.concat(variant.measures().stream(), variant.faults().stream()))
                .filter(each -> !LiveMeasure.isZero(each));
    }
}
