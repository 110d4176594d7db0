package dev.drydock.report.comparison;

import dev.drydock.record.Comparing;
import dev.drydock.record.Json;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.json.EstimateJson;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A comparison of a run in JSON.
 *
 * @param result empty if there was nothing to rank
 */
@Json(name = "comparison", value = "A ranking.")
public record ComparisonJson(
        @Json("Settings that all ranked variants share.") Map<String, String> settings,
        @Json("Key whose values are ranked.") String by,
        @Json("Measure that ranks them.") String measure,

        @Json(value = "What each is also compared with.", nullable = true)
        Optional<String> baseline,

        @Json(value = "The worse reference.", nullable = true)
        Optional<String> gapFrom,

        @Json(value = "The better reference.", nullable = true)
        Optional<String> gapTo,

        @Json("Contenders without a rank.") List<String> references,
        @Json("Contenders without a value in every trial.") List<String> notRanked,

        @Json(
                value = "A command with the trials that should decide what is undecided.",
                nullable = true,
                required = false)
        Optional<String> toDecide,

        @Json(value = "The best contender that a service's proxy has, as lines for its file.", omitEmpty = true)
        List<ProxyAdvice> proxyLines,

        @Json(inline = true) Optional<Result> result) {

    record Result(
            String unit,
            @Json("Which values are better.") Measure.Better better,
            double confidence,
            int trials,
            @Json("The result in words.") String sentence,

            @Json(value = "The variant that is significantly the best, if there is one.", nullable = true)
            Optional<String> winner,

            List<Contender> ranking,
            List<Paired> pairs) {
        static Result of(Contest contest, Comparison comparison) {
            Ranking ranking = contest.ranking();
            return new Result(
                    comparison.measure().unit().name().toLowerCase(Locale.ROOT),
                    comparison.measure().better(),
                    comparison.confidence(),
                    comparison.trials(),
                    RankingAnswer.sentence(contest, true),
                    contest.winner().map(Row::name),
                    contest.rows().stream()
                            .map(row -> Contender.of(contest, ranking, row))
                            .toList(),
                    comparison.pairs().stream()
                            .map(pair -> Paired.of(contest, ranking, pair))
                            .toList());
        }
    }

    @Json("A contender.")
    record Contender(
            @Json(value = "null for a reference.", nullable = true)
            OptionalInt rank,

            String name,
            @Json("Index in variants, from 0.") int variant,
            EstimateJson mean,

            @Json(value = "Share of its requests that failed or were never answered.", required = false)
            double lost,

            @Json(
                    value = "Why it is ranked last, and not compared with the best.",
                    oneOf = {"failed a check", "loses more", "no steady state", "refused setting", "unfinished work"},
                    nullable = true,
                    required = false)
            Optional<String> drawback,

            @Json("Whether it cannot be told from the best; againstBest says whether it is equal or undecided.")
            boolean besideBest,

            @Json(value = "null for the best.", nullable = true)
            Optional<Paired> againstBest,

            @Json(value = "null without a baseline.", nullable = true)
            Optional<Paired> againstBaseline,

            @Json(value = "Share of the gap between the references that it closes.", nullable = true)
            Optional<EstimateJson> gapClosed) {
        static Contender of(Contest contest, Ranking ranking, Row row) {
            return new Contender(
                    row.isReference() ? OptionalInt.empty() : OptionalInt.of(row.rank()),
                    row.name(),
                    contest.variants().get(row.at()),
                    EstimateJson.of(row.mean()),
                    row.lost(),
                    row.drawback() == Contest.Drawback.NONE ? Optional.empty() : Optional.of(Contests.drawback(row)),
                    row.isBesideBest(),
                    row.againstBest().map(pair -> Paired.of(contest, ranking, pair)),
                    row.againstBaseline().map(pair -> Paired.of(contest, ranking, pair)),
                    row.gapShare().map(EstimateJson::of));
        }
    }

    @Json(name = "pair", value = "Two contenders, compared trial by trial.")
    record Paired(
            String left,
            String right,

            @Json("Left minus right. The interval is corrected for the number of pairs, and agrees with adjusted.")
            EstimateJson difference,

            @Json("Standard deviation of the differences.") double deviation,
            @Json("p value of the paired t-test.") double pairedT,
            @Json("p value of Wilcoxon's signed-rank test.") double signedRank,

            @Json("p value adjusted for the number of comparisons.")
            double adjusted,

            @Json("What left is: better, worse, cannot tell, or not compared if either has a drawback.")
            String finding,

            @Json(
                    value = "Further trials that would probably separate the two; null if unknown or needless.",
                    nullable = true)
            OptionalLong moreTrials,

            @Json(
                    value = "Whether they are shown to be equal within 10 %. If not, cannot tell means undecided.",
                    required = false)
            boolean equal) {
        static Paired of(Contest contest, Ranking ranking, Pair pair) {
            Relation relation = ranking.relation(pair);
            return new Paired(
                    contest.names().get(pair.left()),
                    contest.names().get(pair.right()),
                    EstimateJson.of(pair.interval()),
                    pair.difference().deviation(),
                    pair.difference().tTest(),
                    pair.difference().signedRank(),
                    pair.adjusted(),
                    switch (relation) {
                        case BETTER -> "better";
                        case WORSE -> "worse";
                        case EQUAL, TOO_FEW_TRIALS, TOO_SHORT_TRIALS -> "cannot tell";
                        case NOT_COMPARED -> "not compared";
                    },
                    pair.moreTrials(),
                    relation == Relation.EQUAL);
        }
    }

    /** Returns one for each combination of the other swept settings; empty if nothing is compared. */
    public static List<ComparisonJson> of(RunRecord run) {
        return Contest.of(run).stream().map(contest -> of(run, contest)).toList();
    }

    private static ComparisonJson of(RunRecord run, Contest contest) {
        Comparing terms = contest.terms();
        return new ComparisonJson(
                Ranking.sharedSettings(terms, contest.records().getFirst()),
                terms.key(),
                terms.measure(),
                given(terms.baseline()),
                given(terms.worst()),
                given(terms.best()),
                terms.references(),
                contest.leftOut(run),
                Contests.toDecide(run, List.of(contest)),
                WinnerLines.of(run, contest, ""),
                contest.comparison().map(comparison -> Result.of(contest, comparison)));
    }

    private static Optional<String> given(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }
}
