package dev.drydock.report.page;

import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives the sections of a page names that links can use, and lists them at the top of long pages. */
final class Contents {
    /** Marks where the list goes. */
    static final String PLACE = "<nav class=\"contents\"></nav>";

    /** Pages with fewer sections need no list. */
    private static final int FEWEST = 4;

    private static final Pattern HEADING = Pattern.compile("<h2>(.*?)</h2>");
    private static final Pattern ID = Pattern.compile(" id=\"([^\"]+)\"");

    private Contents() {}

    /** Completes a page, up to its scripts. */
    static String filled(String page) {
        int end = page.contains("<script") ? page.indexOf("<script") : page.length();
        String content = page.substring(0, end);
        StringBuilder list = new StringBuilder();
        Set<String> taken = ID.matcher(content).results().map(id -> id.group(1)).collect(Collectors.toSet());
        String named =
                HEADING.matcher(content).replaceAll(heading -> Matcher.quoteReplacement(named(heading, taken, list)));
        String nav = HEADING.matcher(content).results().count() < FEWEST
                ? ""
                : "<nav class=\"contents\" aria-label=\"Contents\"><ul>" + list + "</ul></nav>";
        return named.replace(PLACE, nav) + page.substring(end);
    }

    private static String named(MatchResult heading, Set<String> taken, StringBuilder list) {
        String text = heading.group(1);
        String plain = text.replaceAll("&\\w+;", "").toLowerCase(Locale.ROOT);
        String name = plain.replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        while (!taken.add(name)) {
            name += "-section";
        }
        list.append("<li><a href=\"#").append(name).append("\">").append(text).append("</a></li>");
        return "<h2 id=\"" + name + "\">" + text + "</h2>";
    }
}
