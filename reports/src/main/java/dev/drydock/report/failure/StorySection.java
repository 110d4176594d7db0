package dev.drydock.report.failure;

import static j2html.TagCreator.b;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.li;
import static j2html.TagCreator.ol;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.span;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.text;

import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import j2html.tags.DomContent;

/** The short story of a failure, on the page. */
final class StorySection {
    private StorySection() {}

    static DomContent of(RunRecord run, ShortStory story) {
        if (!story.isTold()) {
            return p(story.summary());
        }
        String command = PlayerCommand.ofScript(run.command(), "FOLDER/" + RunFolder.FAILURE);
        return div(
                        p(b(story.summary())),
                        ol(each(story.steps(), step -> li(div(span(step.text()), text(" "), code(step.command()))))),
                        p(b(StoryText.ending(story))),
                        p(story.claim()),
                        p(text("Play the story, with the folder of this run: "), PageFrame.command(command)),
                        details(summary("The script, which is a regression test with --check"), pre(story.script())))
                .withClass("story");
    }
}
