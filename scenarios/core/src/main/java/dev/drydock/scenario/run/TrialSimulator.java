package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.TrialResult;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.trial.TrialSpec;
import java.nio.file.Path;
import java.util.List;

/** Simulates the trials that a run has ordered, usually in another process. Safe for use by several threads. */
public final class TrialSimulator implements TrialSource {
    private final Protocols protocols;
    private final String code;
    private final ScenarioFiles copies;
    private List<RunPrint> lastPrints = List.of();
    private List<Variant> lastVariants;

    /**
     * Creates a simulator with the protocols and policies of the class path and of these jars.
     *
     * @throws InputException if a jar cannot be read or has no provider
     */
    public TrialSimulator(List<Path> plugins) {
        this(plugins, null);
    }

    /** @param copies of the files that scenarios name; null if they are beside each scenario */
    TrialSimulator(List<Path> plugins, ScenarioFiles copies) {
        this.copies = copies;
        this.protocols = Protocols.with(plugins);
        this.code = ProviderCode.digest(protocols);
    }

    /**
     * Simulates and checks a trial.
     *
     * @throws InputException if the version of Drydock, a plug-in or a file differs from that of the run
     */
    @Override
    public TrialResult resultOf(TrialOrder order) {
        TrialId id = order.id();
        Scenario scenario = scenario(id, variant(order));
        TrialSpec spec = scenario.trial(protocols);
        long seed = TrialSeeds.of(scenario.seed(), id.number());
        return new TrialResult(id, new SlicedTrial(id, spec, seed, protocols, false).finish());
    }

    /** Returns the scenario as this trial runs it: as in the pilot, or with the warm-up that the pilot found. */
    static Scenario scenario(TrialId id, Variant variant) {
        Scenario written = variant.scenario();
        return id.pilot()
                ? Pilot.piloted(written)
                : written.measured(written.measure().warmedUp(id.warmupNanos()));
    }

    /** Keeps the last scenario, because reading a large sweep takes longer than a trial. */
    private synchronized Variant variant(TrialOrder order) {
        RunPrint wanted = RunPrint.parse(order.id().run());
        if (!lastPrints.contains(wanted)) {
            checkCode(wanted, order);
            ScenarioRun run = ScenarioRun.of(
                    new ScenarioText(
                            order.file(), order.text(), copies == null ? ScenarioFiles.beside(order.file()) : copies),
                    order.settings().stream().map(Setting::parse).toList(),
                    protocols);
            lastPrints = RunPrint.of(run, code);
            lastVariants = run.loaded().variants();
        }
        int index = lastPrints.indexOf(wanted);
        if (index < 0) {
            throw refusal(
                    order, "the files that " + order.file() + " names must be the same as where the run was started");
        }
        return lastVariants.get(index);
    }

    private void checkCode(RunPrint wanted, TrialOrder order) {
        if (!wanted.version().equals(DrydockVersion.number())) {
            throw refusal(order, "it needs Drydock " + wanted.version() + ", not " + DrydockVersion.number());
        }
        if (!ProviderCode.digest(protocols).equals(code)) {
            throw refusal(order, "a plug-in has changed since this simulator loaded it; start the process again");
        }
        if (!wanted.code().equals(code)) {
            throw refusal(
                    order,
                    "the plug-ins, the providers on the class path and the build of Drydock must be the same as where the run was started");
        }
    }

    private static InputException refusal(TrialOrder order, String why) {
        return new InputException("cannot simulate " + order.id() + ": " + why);
    }
}
