package dev.drydock.report.page;

/**
 * Makes a page load itself again when a newer edition has replaced it. A page from {@code file://} cannot fetch anything,
 * but it can run a script from its folder, so it runs {@value #NEWS} a few times a second.
 */
public final class FollowingPage {

    /** The file beside the page that names the newest edition. */
    public static final String NEWS = "watching.js";

    private static final String NEWS_START = "dispatchEvent(new CustomEvent('drydock-news', ";
    private static final String POLICY = "script-src ";
    private static final String DYNAMIC = "&#x27;strict-dynamic&#x27; ";
    private static final String SCRIPT = "<script type=\"module\" id=\"following\"";
    private static final String SCRIPT_END = "</script>";

    private FollowingPage() {}

    /**
     * Returns a page of {@link PageFrame} that follows.
     *
     * @param edition higher for each later page
     */
    public static String of(String page, long edition) {
        String script = PageFrame.resource(FollowingPage.class, "following.js");
        int sources = page.indexOf(POLICY) + POLICY.length();
        int end = page.lastIndexOf("</body>");
        return page.substring(0, sources) + DYNAMIC + PageFrame.hash(script) + " " + page.substring(sources, end)
                + SCRIPT + " data-edition=\"" + edition + "\" data-news=\"" + NEWS + "\">" + script + SCRIPT_END
                + page.substring(end);
    }

    /** Returns a page as it was before {@link #of}; any other page as it is. */
    public static String plain(String page) {
        int sources = page.indexOf(POLICY) + POLICY.length();
        int script = page.lastIndexOf(SCRIPT);
        if (script < 0 || !page.startsWith(DYNAMIC, sources)) {
            return page;
        }
        return page.substring(0, sources)
                + page.substring(page.indexOf(' ', sources + DYNAMIC.length()) + 1, script)
                + page.substring(page.indexOf(SCRIPT_END, script) + SCRIPT_END.length());
    }

    /**
     * Returns the content of {@value #NEWS}.
     *
     * @param notice what the page shows above its content, without quotes or backslashes; empty for nothing
     */
    public static String news(long edition, String notice) {
        return NEWS_START + "{ detail: { edition: " + edition + ", notice: '" + notice + "' } }));\n";
    }
}
