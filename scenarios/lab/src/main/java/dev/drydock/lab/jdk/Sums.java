package dev.drydock.lab.jdk;

import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/** Stand-ins for sums of doubles, which Java carries out with what each addition loses; TeaVM only adds. */
final class Sums {
    private Sums() {}

    static double sum(DoubleStream numbers) {
        return sum(numbers.toArray());
    }

    static OptionalDouble average(DoubleStream numbers) {
        double[] all = numbers.toArray();
        return all.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum(all) / all.length);
    }

    private static double sum(double[] numbers) {
        double sum = 0;
        double excess = 0;
        double plain = 0;
        for (double number : numbers) {
            double wanted = number - excess;
            double next = sum + wanted;
            excess = next - sum - wanted;
            sum = next;
            plain += number;
        }
        double exact = sum - excess;
        return Double.isNaN(exact) && Double.isInfinite(plain) ? plain : exact;
    }
}
