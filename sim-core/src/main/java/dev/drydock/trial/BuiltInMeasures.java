package dev.drydock.trial;

import dev.drydock.record.DeclaredMeasures;
import dev.drydock.record.Measure;
import java.util.List;
import java.util.stream.Stream;

/** The measures of Drydock's own kinds of parts. */
public final class BuiltInMeasures implements DeclaredMeasures {
    @Override
    public List<Measure> measures() {
        return Stream.of(
                        GroupKind.INSTANCE.measures(),
                        ServicesKind.INSTANCE.measures(),
                        DeploymentKind.INSTANCE.measures())
                .flatMap(List::stream)
                .toList();
    }
}
