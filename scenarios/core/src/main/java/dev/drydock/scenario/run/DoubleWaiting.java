package dev.drydock.scenario.run;

import dev.drydock.record.CommandLineText;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.TimeShape;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds services that draw their work from a file of latencies, and then wait noticeably on top of it in every variant. */
final class DoubleWaiting {
    /** Mean wait as a share of the mean work. */
    private static final double NOTICEABLE = 0.2;

    private DoubleWaiting() {}

    static List<Remark> remarks(ScenarioRun run, List<VariantRecord> results) {
        List<ServiceSpec> services = run.loaded().scenario().services();
        List<Remark> remarks = new ArrayList<>();
        for (ServiceSpec service : services) {
            if (service.measured().isEmpty()
                    && service.work() instanceof Drawn drawn
                    && drawn.shape() instanceof TimeShape.Empirical) {
                String measure = MeasuredLoad.prefix(services, service.name()) + Measures.WAIT + ".mean";
                double wait = results.stream()
                        .flatMap(variant -> Variants.summary(variant, measure).stream())
                        .mapToDouble(summary -> summary.mean().value())
                        .min()
                        .orElse(0);
                if (wait > NOTICEABLE * drawn.mean()) {
                    file(run, service)
                            .ifPresent(file -> remarks.add(new Remark(
                                    service.key() + ".work",
                                    "counts waiting twice if '" + file
                                            + "' has latencies measured under load: the simulation adds "
                                            + Quantities.time(wait),
                                    "fit the work with drydock import " + CommandLineText.quoted(file)
                                            + " --rate MEASURED_RATE")));
                }
            }
        }
        return remarks;
    }

    /** Returns the file of the work, unless the user has confirmed with {@code column: work} that it is work. */
    private static Optional<String> file(ScenarioRun run, ServiceSpec service) {
        Optional<YamlValue> at =
                Optional.of(run.text().unmodelled(run.settings()).root());
        for (String key : List.of("services", service.name(), "work", "empirical")) {
            at = at.flatMap(value -> value.under(key));
        }
        return at.filter(value -> !value.under("column")
                        .flatMap(YamlValue::text)
                        .orElse("")
                        .startsWith("work"))
                .flatMap(value -> value.under("file").orElse(value).text());
    }
}
