package dev.drydock.orchestrator.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneNamesTest {

    /** Machines are written as region/zone. */
    @ParameterizedTest
    @CsvSource({
        "/a /b /a, a b a",
        "eu/a eu/b, a b",
        "eu/a us/b, a b",
        "eu/a us/a us/b, eu/a us/a b",
        "eu/ us/ eu/, eu us eu",
        "eu/a /a, eu/a a",
    })
    void zonesOfOneNameInDifferentRegionsAreDifferent(String places, String names) {
        List<MachineSpec> machines =
                Arrays.stream(places.split(" ", -1)).map(ZoneNamesTest::machine).toList();
        ZoneNames zones = new ZoneNames(machines);

        assertThat(machines).extracting(zones::of).containsExactly(names.split(" ", -1));
    }

    private static MachineSpec machine(String place) {
        int slash = place.indexOf('/');
        return new MachineSpec(
                "m",
                Resources.NONE,
                new TreeMap<>(),
                List.of(),
                place.substring(0, slash),
                place.substring(slash + 1),
                "",
                0,
                1,
                0);
    }
}
