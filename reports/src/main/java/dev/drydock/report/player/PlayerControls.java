package dev.drydock.report.player;

import static j2html.TagCreator.button;
import static j2html.TagCreator.code;
import static j2html.TagCreator.dialog;
import static j2html.TagCreator.div;
import static j2html.TagCreator.input;
import static j2html.TagCreator.label;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.text;

import dev.drydock.record.TimeSpent;
import j2html.tags.DomContent;
import j2html.tags.specialized.DivTag;
import java.util.OptionalLong;

/** Buttons that open a trial in the player; {@code player.js} gives them their function. */
public final class PlayerControls {
    private PlayerControls() {}

    /** Controls for the visible stretch of the trial that the page shows. */
    public static DomContent ofStretch(boolean ofRequests) {
        return div(
                        time("From ", "from"),
                        time("until ", "until"),
                        button("See every " + (ofRequests ? "request" : "message"))
                                .withType("button")
                                .withId("see")
                                .withClass("main"),
                        button("Copy as command").withType("button").withId("see-command"))
                .withClass("controls stretch needs-script")
                .attr("role", "group")
                .attr("aria-label", "Visible stretch of the trial");
    }

    private static DomContent time(String name, String id) {
        return label(
                text(name),
                input().withType("number")
                        .withId(id)
                        .attr("min", "0")
                        .attr("step", "any")
                        .attr("inputmode", "decimal"),
                text(" s"));
    }

    /**
     * Returns a button that opens a trial.
     *
     * @param variant from 0
     * @param trial from 1
     * @param nanos the moment to open; empty for the start
     */
    public static DomContent opening(int variant, int trial, OptionalLong nanos) {
        return button(nanos.isPresent() ? "See it happen" : "See trial " + trial)
                .withType("button")
                .withClass("see needs-script")
                .attr("data-variant", variant)
                .attr("data-trial", trial)
                .attr("data-at", nanos.orElse(0));
    }

    /**
     * Returns a button that opens the stretch of a trial in which one of the slowest requests was under way.
     *
     * @param variant from 0
     */
    public static DomContent request(int variant, TimeSpent time) {
        TimeSpent.Example request = time.example();
        return button("See one")
                .withType("button")
                .withClass("see needs-script")
                .withTitle("Opens a slow " + time.of().noun() + " of trial " + request.trial() + " in the player")
                .attr("data-variant", variant)
                .attr("data-trial", request.trial())
                .attr("data-about", time.of().noun())
                .attr("data-at", request.beganNanos())
                .attr("data-until", request.beganNanos() + request.tookNanos());
    }

    /** Shows the ways to the player when the lab page is not around the report. */
    public static DomContent elsewhere() {
        return dialog(
                        p().withId("player-title").withClass("dialog-title"),
                        way("In your browser:", "view-command"),
                        way("In the terminal:", "play-command").withId("by-terminal"),
                        div(
                                        p(
                                                text("In a copy of "),
                                                code("lab.html"),
                                                text(", which is in Drydock's package: choose “Scenarios”,"
                                                        + " and paste this link into the search field.")),
                                        copied("player-link"))
                                .withId("by-link"),
                        button("Close").withType("button").withId("player-close"))
                .withId("player")
                .attr("aria-labelledby", "player-title");
    }

    private static DivTag way(String where, String id) {
        return div(p(where), copied(id));
    }

    private static DomContent copied(String id) {
        return div(
                        pre(code().withId(id)).attr("tabindex", "0"),
                        button("Copy").withType("button").attr("data-copy", id))
                .withClass("command");
    }
}
