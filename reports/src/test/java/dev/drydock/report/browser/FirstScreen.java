package dev.drydock.report.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

/** Checks what a report shows before any scrolling. */
public final class FirstScreen {
    private FirstScreen() {}

    /** Asserts that the main picture of the open report is whole on a laptop's screen, and begins on a phone's. */
    public static void assertHasMainPicture(Browser browser, String name) throws Exception {
        try {
            assertThat(edge(browser, 1400, 900, "bottom"))
                    .as(name + " on a laptop")
                    .isBetween(200, 900);
            assertThat(edge(browser, 390, 844, "top")).as(name + " on a phone").isBetween(50, 800);
        } finally {
            browser.call("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    private static int edge(Browser browser, int width, int height, String side) throws Exception {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        return browser.evaluate(
                        "Math.round(document.querySelector('header :is(.lead, canvas)').getBoundingClientRect()." + side
                                + ")")
                .intValue();
    }
}
