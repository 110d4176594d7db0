package dev.drydock.lab.wire;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Population;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.cause.Term;

/** The causes of a trial and where its time went, as parts of a {@link TrialWire}. */
final class CauseWire {
    private CauseWire() {}

    static void write(Output out, CauseCount count) {
        write(out, count.of());
        out.constant(count.fate()).text(count.measure());
        write(out, count.cause());
        out.number(count.count()).number(count.among()).number(count.firstNanos());
    }

    static void write(Output out, TimeSpent time) {
        write(out, time.of());
        out.text(time.measure());
        out.list(time.parts(), part -> {
            write(out, part.cause());
            out.real(part.medianNanos()).real(part.slowestNanos()).list(part.otherNanos(), out::real);
        });
        TimeSpent.Example example = time.example();
        out.number(example.trial()).number(example.beganNanos()).number(example.tookNanos());
    }

    private static void write(Output out, Population population) {
        out.text(population.owner()).text(population.noun());
    }

    private static void write(Output out, Cause cause) {
        out.text(cause.name())
                .text(cause.title())
                .text(cause.reason())
                .text(cause.key())
                .number(cause.shortage() ? 1 : 0)
                .text(cause.keyOwner())
                .list(cause.traits(), out::constant)
                .nullable(cause.term(), term -> write(out, term));
    }

    private static void write(Output out, Term term) {
        out.text(term.kind()).list(term.arguments(), argument -> write(out, argument));
        out.text(term.text()).real(term.low()).real(term.high());
    }

    static CauseCount count(Input in) {
        return new CauseCount(
                population(in),
                in.constant(Fate.values()),
                in.text(),
                cause(in),
                in.number(),
                in.number(),
                in.number());
    }

    static TimeSpent time(Input in) {
        return new TimeSpent(
                population(in),
                in.text(),
                in.list(() -> new TimeSpent.Part(cause(in), in.real(), in.real(), in.list(in::real))),
                new TimeSpent.Example(in.integer(), in.number(), in.number()));
    }

    private static Population population(Input in) {
        return new Population(in.text(), in.text());
    }

    private static Cause cause(Input in) {
        return new Cause(
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.number() == 1,
                in.text(),
                in.list(() -> in.constant(CauseTrait.values())),
                in.nullable(() -> term(in)));
    }

    private static Term term(Input in) {
        return new Term(in.text(), in.list(() -> term(in)), in.text(), in.real(), in.real());
    }
}
