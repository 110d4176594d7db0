package dev.drydock.report;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.course.CourseFigure;
import dev.drydock.report.curves.DistributionFigure;
import dev.drydock.report.curves.LatencyFigure;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.live.LiveFigure;
import dev.drydock.report.print.Outlines;
import dev.drydock.report.print.Pdf;
import dev.drydock.report.print.Png;
import dev.drydock.report.servers.MachineFigures;
import dev.drydock.report.servers.PlaceFigures;
import dev.drydock.report.sweep.SweepFigures;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.PortableRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Figures of a run for papers and slides: each as SVG and PDF with its data and its caption, and all but the many of a
 * sweep as PNG. A machine without fonts gets a warning instead of PDF and PNG, because a run must not fail for a figure.
 */
final class Figures {
    /** Maximum number of variants with figures of their own, to keep runs short; a sweep can have hundreds. */
    private static final int MAX_VARIANTS = 6;

    private static final List<String> DISTRIBUTIONS =
            List.of(Measures.FIRST_LEADER, Measures.UNAVAILABILITY, Measures.LEADERLESS_LONGEST);

    private Figures() {}

    /**
     * Figures of a run that are not yet written.
     *
     * @param pictures the bytes of their files by name
     * @param warning sentence for the user if this machine cannot draw, with the reason and a fix
     */
    record Drawing(SortedMap<String, byte[]> pictures, Optional<String> warning) {

        /** Writes the figures into the folder {@value RunFolder#FIGURES} of a run. */
        void write(RunFolder folder) {
            if (!pictures.isEmpty()) {
                RunFolder figures = RunFolder.create(folder.file(RunFolder.FIGURES));
                pictures.forEach((name, bytes) -> figures.write(name, out -> out.write(bytes)));
            }
        }
    }

    /** Draws the figures, as far as this machine can. */
    static Drawing of(RunRecord run, Optional<LiveComparison> beside) {
        return of(run, beside, () -> {});
    }

    /** @param between is called before each picture, and may throw an exception to end the drawing */
    static Drawing of(RunRecord run, Optional<LiveComparison> beside, Runnable between) {
        List<PaperFigure> withPng = described(run, beside);
        SweepFigures sweep = new SweepFigures(Places.in(PortableRun.of(run)));
        sweep.ofLoad().ifPresent(withPng::add);
        List<PaperFigure> all = new ArrayList<>(withPng);
        sweep.inFiles().stream().filter(figure -> !withPng.contains(figure)).forEach(all::add);
        SortedMap<String, byte[]> files = new TreeMap<>();
        List<Runnable> printing = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            between.run();
            PaperFigure figure = all.get(i);
            assert RunFile.FIGURE.has(RunFolder.FIGURES + "/" + figure.name() + ".svg")
                    : figure.name() + " must be listed in RunFile, or it would outlive its run";
            Picture picture = figure.picture();
            boolean png = i < withPng.size();
            files.put(figure.name() + ".svg", picture.svg().getBytes(StandardCharsets.UTF_8));
            files.put(figure.name() + ".csv", FigureData.of(figure.chart()).getBytes(StandardCharsets.UTF_8));
            files.put(figure.name() + ".txt", (figure.caption() + "\n").getBytes(StandardCharsets.UTF_8));
            printing.add(() -> {
                between.run();
                files.put(figure.name() + ".pdf", Pdf.of(new Outlines(picture)));
                if (png && figure.chart() instanceof LineChart chart) {
                    files.put(figure.name() + ".png", Png.of(chart, picture.width()));
                }
            });
        }
        return new Drawing(files, print(printing));
    }

    /** Returns a warning if this machine cannot. */
    private static Optional<String> print(List<Runnable> printing) {
        try {
            System.setProperty("java.awt.headless", "true");
            // Java would generate and compile classes for its calls of HarfBuzz, which never pays for a few labels.
            System.getProperties().putIfAbsent("sun.font.layout.ffm", "false");
            printing.forEach(Runnable::run);
            return Optional.empty();
        } catch (LinkageError | InternalError problem) {
            return cannotDraw(problem);
        } catch (RuntimeException problem) {
            if (!isAboutFonts(problem)) {
                throw problem;
            }
            return cannotDraw(problem);
        }
    }

    private static boolean isAboutFonts(Throwable problem) {
        return String.valueOf(problem.getMessage()).contains("ontconfig");
    }

    private static Optional<String> cannotDraw(Throwable problem) {
        return Optional.of("no figures were drawn as PDF or PNG, because this machine lacks fonts or graphics"
                + " libraries for Java (" + problem.getClass().getSimpleName()
                + "); install fontconfig and a font, such as fonts-dejavu-core. Everything else was written.");
    }

    /** Returns all figures except those over the keys of a sweep. */
    static List<PaperFigure> described(RunRecord run, Optional<LiveComparison> beside) {
        List<PaperFigure> figures = new ArrayList<>();
        LatencyFigure latency = new LatencyFigure(run);
        for (int i = 0; i < Math.min(MAX_VARIANTS, run.variants().size()); i++) {
            VariantRecord variant = run.variants().get(i);
            String suffix = run.variants().size() == 1 ? "" : "-" + (i + 1);
            mostInformative(variant)
                    .ifPresent(trial -> figures.add(CourseFigure.of("course" + suffix, run, variant, trial)));
            latency.of("latency" + suffix, variant).ifPresent(figures::add);
        }
        List<Contest> contests = Contest.of(run);
        int before = figures.size();
        for (int i = 0; i < Math.min(MAX_VARIANTS, contests.size()); i++) {
            String suffix = contests.size() == 1 ? "" : "-" + (i + 1);
            latency.of("comparison" + suffix, contests.get(i)).ifPresent(figures::add);
        }
        // The figure of a run's only comparison has all variants already.
        if (contests.size() > 1 || figures.size() == before) {
            latency.ofAll("latency-all").ifPresent(figures::add);
        }
        figures.addAll(PlaceFigures.of(run));
        figures.addAll(MachineFigures.of(run));
        DISTRIBUTIONS.forEach(measure -> DistributionFigure.of(run, measure).ifPresent(figures::add));
        beside.flatMap(comparison -> LiveFigure.of(run, comparison)).ifPresent(figures::add);
        return figures;
    }

    /** The first trial with a violation, otherwise the first whose course was recorded. */
    private static Optional<TrialRecord> mostInformative(VariantRecord variant) {
        return variant.trials().stream()
                .filter(trial ->
                        trial.verdicts().stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN))
                .findFirst()
                .or(() -> variant.trials().stream().findFirst());
    }
}
