package dev.drydock.report.comparison;

import dev.drydock.record.Circumstance;
import dev.drydock.record.ProxyLines;
import dev.drydock.record.RunRecord;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.verdict.Relation;
import java.util.List;
import java.util.Optional;

/** Gives the first of a ranking as lines for a proxy's file, or else the first that the proxy has. */
public final class WinnerLines {
    private WinnerLines() {}

    /** Returns the advice of all rankings, and only once if they agree; nothing if no service names its proxy. */
    public static List<ProxyAdvice> of(RunRecord run) {
        List<Contest> contests = run.setup().proxyLines().isEmpty() ? List.of() : Contest.of(run);
        List<List<ProxyAdvice>> different =
                contests.stream().map(each -> of(run, each, "")).distinct().toList();
        return different.size() == 1
                ? different.getFirst()
                : contests.stream()
                        .flatMap(each -> of(run, each, "With " + each.label() + ": ").stream())
                        .toList();
    }

    static List<ProxyAdvice> of(RunRecord run, Contest contest, String label) {
        List<Row> rows = contest.rows().stream().filter(Row::competes).toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        if (rows.size() > 1
                && contest.rows().stream()
                        .filter(row -> !row.isReference())
                        .allMatch(row -> row.competes()
                                && row.againstBest()
                                        .map(pair -> pair.isIdentical())
                                        .orElse(true))) {
            return lines(run, contest, rows.getFirst()).stream()
                    .map(any -> ProxyAdvice.untested(any, rows.getFirst().name(), label))
                    .toList();
        }
        Optional<ProxyLines> missing = missing(run, contest, rows.getFirst());
        Row best = rows.stream()
                .filter(row -> missing(run, contest, row).isEmpty()
                        && !lines(run, contest, row).isEmpty())
                .findFirst()
                .filter(any -> missing.isPresent())
                .orElse(rows.getFirst());
        String name = contest.spelledOut(best).name();
        String lead = best.at() != rows.getFirst().at()
                ? ProxyAdvice.lack(missing.orElseThrow()) + " Of the policies that it supports, " + name
                        + " ranks first."
                : name + (contest.winner().isPresent() ? " wins." : " ranks first, but is not a clear winner.");
        int current =
                contest.named(Circumstance.CURRENT_POLICY.of(run).orElse("")).orElse(-1);
        for (Row row : rows) {
            boolean isEqual = row.againstBest().map(contest.ranking()::relation).equals(Optional.of(Relation.EQUAL));
            if (row.at() == current
                    && (current == best.at() || (isEqual && contest.winner().isEmpty()))) {
                String why = current == best.at()
                        ? lead
                        : contest.spelledOut(row).name() + " is " + Contests.WITHIN + " of the best.";
                return lines(run, contest, row).stream()
                        .map(same -> ProxyAdvice.keep(same, row.name(), label + why))
                        .toList();
            }
        }
        return lines(run, contest, best).stream()
                .map(change -> ProxyAdvice.of(change, best.name(), label + lead))
                .toList();
    }

    private static Optional<ProxyLines> missing(RunRecord run, Contest contest, Row row) {
        return lines(run, contest, row).stream()
                .filter(each -> each.lines().isEmpty())
                .findFirst();
    }

    private static List<ProxyLines> lines(RunRecord run, Contest contest, Row row) {
        return run.setup().proxyLines().stream()
                .filter(each ->
                        each.settings().equals(contest.records().get(row.at()).settings()))
                .flatMap(each -> each.services().stream())
                .toList();
    }
}
