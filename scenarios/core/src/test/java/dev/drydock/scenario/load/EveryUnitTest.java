package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Amount;
import dev.drydock.record.UnitTable;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlValue;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every unit means the same as the value of a key, in the range of a sweep, and on the axis of a chart. */
class EveryUnitTest {
    /** One of each unit in nanoseconds, bytes, bytes per second, per second, or as a share. */
    private static final Map<String, Double> ONE = new TreeMap<>();

    static {
        put("ns,us,µs,μs,ms,s,m,h,d", 1, 1e3, 1e3, 1e3, 1e6, 1e9, 60e9, 3_600e9, 86_400e9);
        put("B,KB,MB,GB,TB", 1, 1e3, 1e6, 1e9, 1e12);
        put("KiB,MiB,GiB,TiB,Ki,Mi,Gi,Ti", 0x1p10, 0x1p20, 0x1p30, 0x1p40, 0x1p10, 0x1p20, 0x1p30, 0x1p40);
        put("B/s,KB/s,MB/s,GB/s,b/s,Kb/s,Mb/s,Gb/s", 1, 1e3, 1e6, 1e9, 0.125, 125, 125e3, 125e6);
        put("/s,/m,/h,,%,ppm", 1, 1.0 / 60, 1.0 / 3_600, 1, 1e-2, 1e-6);
    }

    private static void put(String units, double... values) {
        String[] each = units.split(",", -1);
        for (int i = 0; i < each.length; i++) {
            ONE.put(each[i], values[i]);
        }
    }

    static Stream<String> units() {
        return Stream.concat(
                Arrays.stream(UnitTable.values()).flatMap(kind -> kind.sizes().keySet().stream()),
                UnitTable.SPELLINGS.keySet().stream().sorted());
    }

    @Test
    void noUnitIsLostOrHasTwoKinds() {
        assertThat(units()).containsExactlyInAnyOrderElementsOf(ONE.keySet());
    }

    @ParameterizedTest
    @MethodSource("units")
    void aUnitIsReadAsAKeyAsARangeAndAsAnAxis(String unit) throws Mistakes {
        UnitTable kind = UnitTable.of(unit).orElseThrow();
        // A step of another unit makes the range convert: it goes from 2 of this unit to 4 in steps of 1.
        String smallest = kind.sizes().keySet().iterator().next();
        String step = Math.round(ONE.get(unit) / ONE.get(smallest)) + smallest;
        List<YamlValue> range = SweptRange.of(value("{ from: 2" + unit + ", to: 4" + unit + ", step: " + step + " }"))
                .orElseThrow();

        assertMeans(value("3" + unit), kind, 3 * ONE.get(unit));
        assertThat(range).hasSize(3);
        for (int i = 0; i < range.size(); i++) {
            assertMeans(range.get(i), kind, (2 + i) * ONE.get(unit));
        }
    }

    private static void assertMeans(YamlValue written, UnitTable kind, double expected) {
        String text = written.text().orElseThrow();
        double asKey = switch (kind) {
            case DURATION -> (double) Quantity.DURATION.parse(text);
            case SIZE -> (double) Quantity.SIZE.parse(text);
            case BANDWIDTH -> Quantity.BANDWIDTH.parse(text) / 8.0;
            case RATE -> Forms.RATE.read(written).orElseThrow();
            case NUMBER -> Forms.LOAD.read(written).orElseThrow();
            case DRIFT -> Forms.PPM.read(written).orElseThrow() / 1e6;
        };
        assertThat(asKey).as(text + " as a key").isCloseTo(expected, withinPercentage(1e-10));
        assertThat(Amount.parse(text).orElseThrow().value())
                .as(text + " on an axis")
                .isCloseTo(expected, withinPercentage(1e-10));
    }

    private static YamlValue value(String text) throws Mistakes {
        return Setting.parse("x=" + text).value();
    }
}
