package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterProperty;

class FixedSeedsTest {
    private final List<Long> drawn = new ArrayList<>();

    @Property(tries = 3, edgeCases = EdgeCasesMode.NONE)
    void aPropertyTriesTheSameValuesInEveryBuild(@ForAll long value) {
        drawn.add(value);
    }

    @AfterProperty
    void compare() {
        List<Long> usual = List.of(-77_888L, -239_218L, -716_261L);
        if (System.getProperty(FixedSeeds.PROPERTY, "1").equals("1")) {
            assertThat(drawn).isEqualTo(usual);
        } else {
            assertThat(drawn).isNotEqualTo(usual);
        }
    }
}
