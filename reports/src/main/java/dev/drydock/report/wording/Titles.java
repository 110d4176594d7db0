package dev.drydock.report.wording;

import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.Locale;
import java.util.regex.Pattern;

/** Titles within sentences, and titles of times that have a distribution. */
public final class Titles {
    private Titles() {}

    /** Lowers the first letter of a title for use in a sentence, unless it begins with an abbreviation. */
    public static String lower(String title) {
        return title.length() > 1 && Character.isUpperCase(title.charAt(1))
                ? title
                : title.substring(0, 1).toLowerCase(Locale.ROOT) + title.substring(1);
    }

    /** Title of a kind of time, such as {@code Sojourn time} for {@code sojourn}, prefixed by its service if it has one. */
    public static String ofTime(String name) {
        return Measures.named(name + ".mean")
                .map(mean -> mean.title().replaceFirst(Pattern.quote(Traits.titleSuffix("mean")) + "$", ""))
                .orElse(name);
    }

    /** Returns true if the title of a scenario has the name of a variant. */
    public static boolean names(String title, String variant) {
        return variant.matches("[`\"]?[A-Za-z].{2,}") && words(title).contains(words(variant));
    }

    private static String words(String text) {
        return " " + text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip() + " ";
    }
}
