package dev.drydock.cli.live;

import dev.drydock.live.fleet.Capabilities;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what a fleet supports on this machine. */
final class CapabilityText {
    private CapabilityText() {}

    static List<String> lines(Capabilities capabilities) {
        String works = capabilities.features().stream()
                .filter(Capabilities.Feature::works)
                .map(CapabilityText::name)
                .collect(Collectors.joining(", "));
        Stream<String> missing = capabilities.features().stream()
                .filter(mean -> !mean.works())
                .map(mean -> "  without " + name(mean) + ": " + mean.detail());
        return Stream.concat(
                        Stream.of(capabilities.engine() + " with " + (works.isEmpty() ? "nothing" : works)), missing)
                .toList();
    }

    private static String name(Capabilities.Feature mean) {
        return mean.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
