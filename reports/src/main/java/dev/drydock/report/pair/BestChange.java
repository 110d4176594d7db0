package dev.drydock.report.pair;

import dev.drydock.record.Json;
import dev.drydock.record.RunRecord;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.pair.SettingsMatch;
import java.util.List;
import java.util.SortedMap;

/** A ranking whose best variant is another one than in the last answer of {@code --watch}. */
@Json(name = "bestChange", value = "A ranking whose best variant has changed.")
public record BestChange(
        @Json("The settings that distinguish this ranking from the others; empty if it is the only one.")
        String ranking,

        @Json("The best in the last answer, in words such as 'jsq', 'jsq or random' or 'no clear best'.")
        String a,

        @Json("The same for this answer.") String b) {

    /** The best of one ranking, in words. */
    public record Best(SortedMap<String, String> settings, String label, String words) {
        /** Returns one for each ranking of a run. */
        public static List<Best> of(RunRecord run) {
            return Contest.of(run).stream()
                    .map(contest -> new Best(
                            Ranking.sharedSettings(
                                    contest.terms(), contest.records().getFirst()),
                            contest.label(),
                            RankingAnswer.best(contest)))
                    .toList();
        }
    }

    public static List<BestChange> between(List<Best> before, List<Best> now) {
        return SettingsMatch.edited(
                        before.stream().map(Best::settings).toList(),
                        now.stream().map(Best::settings).toList())
                .entrySet()
                .stream()
                .map(pair -> new BestChange(
                        now.get(pair.getValue()).label,
                        before.get(pair.getKey()).words,
                        now.get(pair.getValue()).words))
                .filter(change -> !change.a.equals(change.b))
                .toList();
    }
}
