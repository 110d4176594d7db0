package dev.drydock.regression.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Stacks are written with the innermost method first. */
class AttributionTest {
    private static final String LOOP = "com.acme.bench.jmh_generated.B_run_jmhTest.run_thrpt_jmhStub";

    private final Attribution attribution = new Attribution(KnownCode.around("com.acme.bench", Set.of("org.fork")));

    @Test
    void blamesTheUsersMethodForTheLibrariesItCalls() {
        assertPlace(
                "Index.find",
                "HashMap.get",
                "java.util.HashMap.getNode",
                "java.util.HashMap.get",
                "com.acme.Index.find",
                "com.acme.bench.B.run",
                LOOP);
        assertPlace("Index.find", "", "com.acme.Index.find", "com.acme.bench.B.run", LOOP);
    }

    @Test
    void knowsLibrariesThatChanged() {
        assertPlace("Codec.read", "", "org.fork.Codec.read", "com.acme.bench.B.run", LOOP);
        assertPlace("B.run", "Codec.read", "org.other.Codec.read", "com.acme.bench.B.run", LOOP);
    }

    @Test
    void leavesOutWhatTheJvmPutsBetween() {
        assertPlace(
                "lambda in Index.find",
                "string concatenation",
                "java.lang.StringConcatHelper.simpleConcat",
                "java.lang.invoke.LambdaForm$MH/0x0001.invoke",
                "com.acme.Index.lambda$find$0",
                "com.acme.Index$$Lambda/0x0002.apply",
                "java.util.stream.ReduceOps.reduce",
                "com.acme.Index.find",
                "com.acme.bench.B.run",
                LOOP);
    }

    @Test
    void samplesCoverWhatTheTurnsMeasure() {
        Sample operation = sample("", "com.acme.Index.find", "com.acme.bench.B.run", LOOP);
        Sample deep = sample(
                "",
                Collections.nCopies(FlightRecorder.STACK_DEPTH, "com.acme.Index.find")
                        .toArray(String[]::new));
        Sample fixture = sample("", "com.acme.Index.find", "com.acme.bench.B.prepare", LOOP);
        Sample trial = sample("", "com.acme.bench.B.fill", "com.acme.bench.jmh_generated.B_run_jmhTest.run_Throughput");
        Sample pool = sample("", "com.acme.Index.find", "java.lang.Thread.run");
        List<Sample> all =
                List.of(pool, operation, trial, pool, sample("", "jdk.jfr.Recording.start"), deep, fixture, pool);

        Recording measured = new Recording(all, all).insideJmh();

        assertThat(measured.time()).containsExactly(operation, deep, fixture);
        assertThat(measured.bytes()).containsExactly(operation, deep);
        List<Sample> many = new ArrayList<>(all);
        many.addAll(1, Collections.nCopies(30, fixture));
        assertThat(new Recording(all, many).insideJmh().bytes()).containsExactly(operation, pool, deep);
        assertThat(attribution.placeOf(fixture)).isEmpty();
    }

    @Test
    void leavesOutJmh() {
        assertPlace("B.run", "", "org.openjdk.jmh.infra.Blackhole.consume", "com.acme.bench.B.run", LOOP);
        assertThat(attribution.placeOf(sample("", LOOP, "com.acme.Runner.main")))
                .isEmpty();
    }

    @Test
    void namesTheObjectsThatAreMade() {
        assertObject("Integer", "java.lang.Integer");
        assertObject("Index.Node", "com.acme.Index$Node");
        assertObject("byte[]", "[B");
        assertObject("String[][]", "[[Ljava.lang.String;");
        assertObject("int[]", "int[]");
    }

    private void assertPlace(String method, String detail, String... stack) {
        CodePlace place = attribution.placeOf(sample("", stack)).orElseThrow();
        assertThat(place.method()).hasToString(method);
        assertThat(place.detail()).isEqualTo(detail);
    }

    private void assertObject(String shown, String type) {
        Sample sample = sample(type, "java.util.HashMap.put", "com.acme.Index.add", "com.acme.bench.B.run", LOOP);
        assertThat(attribution.placeOf(sample).orElseThrow().detail()).isEqualTo(shown);
    }

    private static Sample sample(String allocated, String... stack) {
        return new Sample(
                Instant.EPOCH,
                Arrays.stream(stack)
                        .map(frame -> new Frame(
                                frame.substring(0, frame.lastIndexOf('.')),
                                frame.substring(frame.lastIndexOf('.') + 1)))
                        .toList(),
                1,
                allocated);
    }
}
