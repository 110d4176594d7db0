package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Short names of a run's variants, for reports and messages. */
public final class VariantNames {
    /** The key of the policy that balances the leaders of shards. */
    public static final String LEADER_POLICY = "nodes.group.shards.leaders.policy";

    /** The setting with the name of a variant's point, if the points of the sweep have names. */
    public static final String POINT = "point";

    /** A value with options, written as a map within a map. */
    private static final Pattern CHOICE = Pattern.compile("\\{([\\w-]+): (\\{.*})}");

    private VariantNames() {}

    /** Returns the variants' names, such as {@code heartbeat = 50ms, preVote = true}. */
    public static List<String> labels(RunRecord run) {
        return labels(settings(run), run.comparing() != null);
    }

    /**
     * Returns the names of variants that have not run yet.
     *
     * @param variants the settings of each
     * @param compared true if the run compares them
     */
    public static List<String> labels(List<? extends Map<String, String>> variants, boolean compared) {
        List<String> keys = keys(variants);
        List<String> implied = impliedByPoint(variants);
        List<String> labels = new ArrayList<>();
        Map<String, String> beginnings = new TreeMap<>();
        keys.forEach(key -> beginnings.put(key, beginning(keys, compared, key)));
        for (int i = 0; i < variants.size(); i++) {
            String label = variants.get(i).entrySet().stream()
                    .filter(setting -> !implied.contains(setting.getKey()))
                    .map(setting -> beginnings.get(setting.getKey()) + shown(setting.getValue()))
                    .collect(Collectors.joining(", "));
            labels.add(label.isEmpty() ? variants.size() == 1 ? "as written" : "variant " + (i + 1) : label);
        }
        return labels;
    }

    /** Returns the keys whose values follow from the name of the point; none if there are no names. */
    public static List<String> impliedByPoint(RunRecord run) {
        return impliedByPoint(settings(run));
    }

    private static List<String> impliedByPoint(List<? extends Map<String, String>> variants) {
        List<String> keys = keys(variants);
        if (!keys.contains(POINT)) {
            return List.of();
        }
        long points = combinations(variants, POINT);
        return keys.stream()
                .filter(key -> !key.equals(POINT) && combinations(variants, key) == points)
                .toList();
    }

    private static long combinations(List<? extends Map<String, String>> variants, String key) {
        return variants.stream()
                .map(variant -> List.of(variant.getOrDefault(POINT, ""), variant.getOrDefault(key, "")))
                .distinct()
                .count();
    }

    /**
     * Returns one setting, such as {@code preVote = true}. Omits the key if the value is clear without it: for policies, and if
     * the compared setting is the only difference.
     */
    public static String named(RunRecord run, String key, String value) {
        return beginning(keys(run), run.comparing() != null, key) + shown(value);
    }

    /** Returns true if the values of a key are policies that balance requests or leaders. */
    public static boolean isPolicy(String key) {
        return key.endsWith(".balancer.policy") || key.equals(LEADER_POLICY);
    }

    private static String beginning(List<String> keys, boolean compared, String key) {
        boolean plain = (isPolicy(key) && shortKey(keys, key).equals("policy")) || (compared && keys.size() == 1);
        return plain ? "" : shortKey(keys, key) + " = ";
    }

    /** Formats a value for display: {@code power-of-d {d: 3}} for {@code {power-of-d: {d: 3}}}. */
    public static String shown(String value) {
        Matcher choice = CHOICE.matcher(value);
        if (!choice.matches()) {
            return value;
        }
        String options = choice.group(2);
        return options.equals("{}") ? choice.group(1) : choice.group(1) + " " + options;
    }

    /** Returns the keys that any variant sets, in order. */
    public static List<String> keys(RunRecord run) {
        return keys(settings(run));
    }

    static List<? extends Map<String, String>> settings(RunRecord run) {
        return run.variants().stream().map(VariantRecord::settings).toList();
    }

    static List<String> keys(List<? extends Map<String, String>> variants) {
        return variants.stream()
                .flatMap(variant -> variant.keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the last part of a key if that is unambiguous, otherwise the whole key. */
    public static String shortKey(RunRecord run, String key) {
        return shortKey(keys(run), key);
    }

    static String shortKey(List<String> keys, String key) {
        String last = lastPart(key);
        return keys.stream().map(VariantNames::lastPart).filter(last::equals).count() == 1 ? last : key;
    }

    private static String lastPart(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }
}
