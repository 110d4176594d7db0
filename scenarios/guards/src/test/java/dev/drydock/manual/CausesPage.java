package dev.drydock.manual;

import dev.drydock.record.cause.CauseKind;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.ReplicaKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.ScalingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The page with the tables of causes. */
final class CausesPage {
    static final String FILE = "reference-causes.md";

    private CausesPage() {}

    static String page() {
        Markdown page = new Markdown("Reference: causes");
        page.paragraph("""
                Which [causes](results.md#why-it-happened) can a run report? These are their names in JSON and CSV, what they say,
                and the key that each belongs to. Capitals stand for a value or another cause: `timeout-PART` with `SERVICE-queue`
                gives `timeout-db-queue`, and `high-METRIC` with `cpu` gives `high-cpu`.
                A detail can follow a cause, and its key then replaces that of the cause. Where the
                table has no key, the run chooses one, or names none.""");
        section(page, "Requests", "balancing.md#causes", RequestKind.values());
        section(page, "Requests to containers", "balancing.md#causes", ReplicaKind.values());
        section(page, "Registries", "discovery.md#why-look-ups-fail", RegistryKind.values());
        section(page, "Messages", "queues.md#causes", MessageKind.values());
        section(page, "Operations", "simulator.md#causes-of-lost-and-slow-operations", GroupKind.values());
        section(page, "Autoscalers", "orchestrators.md#why-an-autoscaler-scaled-or-did-not", ScalingKind.values());
        section(
                page,
                "Called services and processor time",
                "results.md#causes-in-a-called-service",
                CommonKind.values());
        return page.page();
    }

    private static void section(Markdown page, String title, String rules, CauseKind[] kinds) {
        List<List<String>> causes = new ArrayList<>();
        List<List<String>> details = new ArrayList<>();
        for (CauseKind kind : kinds) {
            CauseKind.Row row = kind.row();
            String key = row.key().split(": ", -1)[0];
            String shown = hasWords(key) ? Markdown.code(filled(key)) : "";
            String says =
                    filled(hasWords(row.reason()) ? row.reason() : row.title()).replace("|", "; as time: ");
            if (hasWords(row.name())) {
                causes.add(List.of(Markdown.code(filled(row.name())), says, shown));
            } else if (hasWords(row.reason()) && hasWords(key)) {
                details.add(List.of(says.replaceFirst("^[,:;]? ", "… "), shown));
            }
        }
        page.heading(2, title);
        page.paragraph("See [how they are counted](" + rules + ").");
        page.table(List.of("cause", "what it says", "key"), causes);
        page.table(List.of("detail", "key"), details);
    }

    private static boolean hasWords(String template) {
        return template.replaceAll("\\{.*?}", "").chars().anyMatch(Character::isLetter);
    }

    private static String filled(String template) {
        return Pattern.compile("\\{([^}:]*):?([^}]*)}").matcher(template).replaceAll(found -> {
            String noun = found.group(2);
            String adjective = noun.substring(0, noun.lastIndexOf(' ') + 1);
            boolean glued =
                    found.start() > 0 && template.substring(0, found.start()).matches(".*[\\w}]");
            return glued ? " …" : adjective + found.group(1).toUpperCase(Locale.ROOT);
        });
    }
}
