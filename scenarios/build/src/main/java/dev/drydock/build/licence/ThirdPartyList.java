package dev.drydock.build.licence;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes a list of components, followed by their licence texts. A text that several have is written once. */
public final class ThirdPartyList {
    /** The name of the list in packages and beside the lab page. */
    public static final String FILE = "THIRD-PARTY.txt";

    private static final String RULE = "=".repeat(100);

    private ThirdPartyList() {}

    /**
     * Returns the list.
     *
     * @param heading says what contains the components
     * @param prefix of the numbers of the texts, so that two lists can share a file
     */
    public static String of(String heading, String prefix, List<Component> components) {
        StringBuilder list = new StringBuilder(RULE + "\n" + heading + "\n" + RULE + "\n");
        StringBuilder texts = new StringBuilder();
        Map<String, String> numbers = new LinkedHashMap<>();
        for (Component component : sorted(components)) {
            StringJoiner own = new StringJoiner(", ", "    Texts: ", "\n").setEmptyValue("");
            for (Map.Entry<String, String> text : component.texts.entrySet()) {
                String words = text.getValue().replaceAll("\\s+", "").replace("https:", "http:");
                if (!numbers.containsKey(words)) {
                    numbers.put(words, prefix + (numbers.size() + 1));
                    texts.append("\n\n---------- Text " + numbers.get(words) + " ----------\n\n")
                            .append(text.getValue())
                            .append('\n');
                }
                own.add(numbers.get(words) + " (" + text.getKey().replaceFirst(".*/", "") + ")");
            }
            list.append("\n" + component.title + "\n    Licence: " + component.licence + "\n");
            component.remarks.forEach(remark -> list.append("    " + remark + "\n"));
            list.append(own);
        }
        return list.append(texts).toString();
    }

    private static List<Component> sorted(List<Component> components) {
        return components.stream()
                .sorted(Comparator.comparing(each -> each.title))
                .collect(Collectors.toList());
    }
}
