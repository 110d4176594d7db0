package dev.drydock.cli.given;

import dev.drydock.cli.given.Library.Entry;
import dev.drydock.cli.given.Symptoms.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds ready-made scenarios by the words in which someone describes a problem. The lab page has the same rules in
 * {@code search.js}; {@code searches.json} has the cases that both must pass.
 */
public final class ScenarioSearch {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^a-z0-9]+");
    private static final Pattern ENDING = Pattern.compile("(?<=...)(ies|ing|ments?|ed|es|s|e|y)$");
    private static final Pattern HUMP = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    private final Symptoms symptoms;
    private final List<Entry> entries;

    /**
     * Scenarios under one heading.
     *
     * @param symptom its title; empty for scenarios that show no symptom
     */
    public record Group(String symptom, List<Entry> entries) {}

    /**
     * What a search has found.
     *
     * @param groups scenarios whose name, title and symptom have the most of the words
     * @param mentions other scenarios that have all words somewhere in their files
     * @param weak true if the groups have less than three quarters of the words, or there are only mentions of several
     */
    public record Found(List<Group> groups, List<Entry> mentions, boolean weak) {}

    /** A scenario under one symptom, and the stems that the two have. */
    private record Match(Symptom symptom, Entry entry, List<String> stems) {
        long words() {
            return stems.size();
        }
    }

    public ScenarioSearch(Symptoms symptoms, List<Entry> entries) {
        this.symptoms = symptoms;
        this.entries = entries;
    }

    /** Returns every symptom with its scenarios. */
    public List<Group> all() {
        return symptoms.symptoms().stream()
                .map(symptom -> new Group(symptom.title(), entriesOf(symptom)))
                .toList();
    }

    /** Searches for words. Their endings, their order and the words that the library ignores do not matter. */
    public Found find(String query) {
        List<String> stems = stems(query);
        List<Match> matches = matches(stems);
        long most = matches.stream().mapToLong(Match::words).max().orElse(0);
        List<Entry> mentions = entries.stream()
                .filter(entry -> !stems.isEmpty() && count(stems, withParts(entry.text())) == stems.size())
                .toList();
        // One part of a pasted name, such as too_many_pings, says nothing.
        boolean isPair = stems.size() == 2 && query.strip().contains(" ");
        // Half of the words, or two of many, are only a guess; a file that has them all is better.
        boolean isNear = 2 * most > stems.size() || (mentions.isEmpty() && (most > 1 || (most == 1 && isPair)));
        boolean weak = isNear
                ? 4 * most < 3L * stems.size()
                : stems.size() > 1 && query.strip().contains(" ");
        // A single word that is part of a symptom says more than one that happens to begin a name.
        Predicate<Match> ofSymptom = match -> count(stems, match.symptom.title() + " " + match.symptom.words()) > 0;
        if (weak && most == 1 && matches.stream().anyMatch(ofSymptom)) {
            matches.removeIf(ofSymptom.negate());
        }
        // A scenario with several symptoms is listed once, under the one that fits best.
        Set<Entry> listed = new HashSet<>();
        Map<String, List<Entry>> groups = new LinkedHashMap<>();
        matches.sort(Comparator.comparingLong(match -> -count(stems, match.symptom.title())));
        // Of single words, the one that finds the fewest scenarios says the most.
        if (most == 1) {
            List<List<String>> found = matches.stream().map(Match::stems).toList();
            matches.sort(Comparator.comparingLong(
                    match -> found.stream().filter(match.stems::equals).count()));
        }
        for (Match match : matches) {
            if (isNear && match.words() == most && listed.add(match.entry)) {
                groups.computeIfAbsent(match.symptom.title(), title -> new ArrayList<>())
                        .add(match.entry);
            }
        }
        return new Found(
                groups.entrySet().stream()
                        .map(group -> new Group(group.getKey(), group.getValue()))
                        .toList(),
                mentions.stream().filter(entry -> !listed.contains(entry)).toList(),
                weak);
    }

    private List<String> stems(String query) {
        return words(query)
                .filter(word -> !symptoms.ignored().contains(word))
                .map(word -> ENDING.matcher(word).replaceFirst(""))
                .distinct()
                .toList();
    }

    private List<Match> matches(List<String> stems) {
        List<String> others = entries.stream()
                .map(Entry::shortName)
                .filter(name -> symptoms.symptoms().stream()
                        .noneMatch(symptom -> symptom.scenarios().contains(name)))
                .toList();
        List<Symptom> all = new ArrayList<>(symptoms.symptoms());
        all.add(new Symptom("", "", others));
        List<Match> matches = new ArrayList<>();
        for (Symptom symptom : all) {
            for (Entry entry : entriesOf(symptom)) {
                String own = symptoms.words().getOrDefault(entry.shortName(), "");
                String head = String.join(" ", symptom.title(), symptom.words(), own, entry.name(), entry.title());
                matches.add(new Match(symptom, entry, found(stems, head)));
            }
        }
        return matches;
    }

    private List<Entry> entriesOf(Symptom symptom) {
        return symptom.scenarios().stream()
                .flatMap(name ->
                        entries.stream().filter(entry -> entry.shortName().equals(name)))
                .toList();
    }

    /** Adds the parts of names such as {@code maxPollRecords} to a text. */
    private static String withParts(String text) {
        return text + " " + HUMP.matcher(text).replaceAll(" ");
    }

    private static long count(List<String> stems, String text) {
        return found(stems, text).size();
    }

    /** Returns the stems with which a word of the text begins. */
    private static List<String> found(List<String> stems, String text) {
        List<String> words = words(text).toList();
        return stems.stream()
                .filter(stem -> words.stream().anyMatch(word -> word.startsWith(stem)))
                .toList();
    }

    private static Stream<String> words(String text) {
        return BETWEEN_WORDS.splitAsStream(text.toLowerCase(Locale.ROOT)).filter(word -> !word.isEmpty());
    }
}
