package dev.drydock.manifest.place;

/** Words that name an option of the command line, and their replacement on the lab page, which has no options. */
public enum OptionPhrase {
    MACHINES("use --machines '%s'", "choose the machines $1"),
    ASSUMES("--each %s assumes", "needs of $1 assume"),
    POLICY("add --policy", "run drydock place with --policy"),
    UPDATE(" in --update", ""),
    EACH(" (--each)", "");

    /** The words for the command line. */
    public final String text;

    private final String onPage;

    OptionPhrase(String text, String onPage) {
        this.text = text;
        this.onPage = onPage;
    }

    /** Returns a sentence as the page shows it. */
    public static String onPage(String sentence) {
        String shown = sentence;
        for (OptionPhrase each : values()) {
            shown = shown.replaceAll(each.text.replaceAll("[^\\w%]", "\\\\$0").replace("%s", "([^']*?)"), each.onPage);
        }
        return shown;
    }
}
