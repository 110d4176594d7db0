package dev.drydock.record;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A quantity that is measured in every trial, with all that expectations, comparisons and reports need to know about it.
 * It is declared once, beside the code that measures it:
 *
 * <pre>{@code
 * Measure.share("errors", "Errors", "Share of requests that ended without success.")
 *         .stated("%s of requests failed")
 *         .tolerating(0.02)
 * }</pre>
 *
 * @param name the name in expectations, JSON and CSV: words separated by dots, such as {@code write.p99}
 * @param better which direction is better, for comparisons
 * @param about a one-sentence definition
 * @param owner the service or workload with whose name the name begins; empty if there is none
 * @param traits without the owner, which {@link #title} and the like add; null for those that Drydock declares for this
 *     name
 */
public record Measure(String name, Unit unit, Better better, String about, String owner, Traits traits) {
    public Measure {
        if (owner == null) {
            // A plug-in's cache.cpu is stored with its traits, and is not the cpu of a workload called cache.
            owner = traits == null ? Measures.serviceOf(name).orElse("") : "";
        }
        traits = traits == null ? Measures.traitsOf(name, owner) : traits;
    }

    /** Creates a measure with the owner and the traits that Drydock declares for its name, if any. */
    public Measure(String name, Unit unit, Better better, String about) {
        this(name, unit, better, about, null, null);
    }

    /** Declares a time in nanoseconds; lower is better. */
    public static Measure time(String name, String title, String about) {
        return of(name, Unit.NANOSECONDS, title, about);
    }

    /** Declares a time that cannot exceed the length of the trial; lower is better. */
    public static Measure period(String name, String title, String about) {
        return time(name, title, about).with(traits -> traits.kind(Traits.Kind.PERIOD));
    }

    /** Declares a number per second; higher is better. */
    public static Measure rate(String name, String title, String about) {
        return of(name, Unit.PER_SECOND, title, about).preferring(Better.HIGHER);
    }

    /** Declares a number without a unit; lower is better. */
    public static Measure count(String name, String title, String about) {
        return of(name, Unit.COUNT, title, about);
    }

    /** Declares a size; lower is better. */
    public static Measure bytes(String name, String title, String about) {
        return of(name, Unit.BYTES, title, about);
    }

    /** Declares a share from 0 to 1; lower is better. */
    public static Measure share(String name, String title, String about) {
        return of(name, Unit.SHARE, title, about);
    }

    /** Declares a measure that is 1 if something happened in a trial and 0 if not; lower is better. */
    public static Measure indicator(String name, String title, String about) {
        return share(name, title, about).with(traits -> traits.kind(Traits.Kind.INDICATOR));
    }

    private static Measure of(String name, Unit unit, String title, String about) {
        return new Measure(name, unit, Better.LOWER, about, "", Traits.titled(title));
    }

    /** Puts measures under one heading of tables. */
    public static List<Measure> group(String heading, Measure... measures) {
        return Arrays.stream(measures)
                .map(each -> each.with(traits -> traits.group(heading)))
                .toList();
    }

    /** Returns this measure with another direction that is better. */
    public Measure preferring(Better direction) {
        return new Measure(name, unit, direction, about, owner, traits);
    }

    /** Sets {@link Traits#phrase}, which is otherwise the title in lower case. */
    public Measure phrased(String phrase) {
        return with(other -> other.phrase(phrase));
    }

    /** Sets {@link Traits#clause}, which is otherwise {@code the PHRASE was %s}. */
    public Measure stated(String clause) {
        return with(other -> other.clause(clause));
    }

    /** Makes it a key figure. Drydock's own have the ranks 10 to 500. */
    public Measure ranked(int rank) {
        return with(other -> other.rank(rank));
    }

    /** Lets it answer scenarios that name no measure. Drydock's own have the ranks 10 to 200. */
    public Measure answering(int rank) {
        return with(other -> other.answerRank(rank));
    }

    /** Sets {@link Traits#tolerance}. */
    public Measure tolerating(double tolerance) {
        return with(other -> other.tolerance(tolerance));
    }

    /** Lets each service or workload have its own. */
    public Measure ownable() {
        return with(other -> other.ownable(true));
    }

    /** Returns this measure with changed traits. */
    public Measure with(UnaryOperator<TraitsBuilder> change) {
        return new Measure(
                name,
                unit,
                better,
                about,
                owner,
                change.apply(TraitsBuilder.builder(traits)).build());
    }

    /** Returns this measure of a service or workload. */
    Measure of(String service) {
        return new Measure(service + "." + name, unit, better, "Service " + service + ": " + about, service, traits);
    }

    /** Returns the name without the owner: {@code errors} for {@code db.errors}. */
    public String plainName() {
        return owner.isEmpty() ? name : name.substring(owner.length() + 1);
    }

    /** Returns the name that another measure has for the same owner. */
    public String sibling(String plainName) {
        return owner.isEmpty() ? plainName : owner + "." + plainName;
    }

    /** Returns the title in tables, such as {@code db: Errors}. */
    public String title() {
        return owner.isEmpty() ? traits.title() : owner + ": " + traits.title();
    }

    /** Returns the name within a sentence, to follow an article, such as {@code error rate in db}. */
    public String phrase() {
        return owner.isEmpty() ? traits.phrase() : traits.phrase() + " in " + owner;
    }

    /** Returns one of the things whose share or latency it is: {@code request}, {@code message} or {@code operation}. */
    public String noun() {
        return !traits.noun().isEmpty() ? traits.noun() : traits.ownable() ? "request" : "operation";
    }

    /** Returns the heading under which tables list it. */
    public String heading() {
        return owner.isEmpty() ? traits.group() : "Service " + owner;
    }

    /** Returns true if it is of this kind. */
    public boolean is(Traits.Kind kind) {
        return traits.kind() == kind;
    }

    /** Units of measures. Records store times in nanoseconds, whatever unit is displayed. No measure is negative. */
    public enum Unit {
        NANOSECONDS,
        PER_SECOND,
        COUNT,
        BYTES,
        SHARE;

        /** Returns the largest possible value: 1 for a share, infinity for all others. */
        public double most() {
            return this == SHARE ? 1 : Double.POSITIVE_INFINITY;
        }
    }

    /** Which values are better. */
    public enum Better {
        LOWER,
        HIGHER,
        NEITHER
    }
}
