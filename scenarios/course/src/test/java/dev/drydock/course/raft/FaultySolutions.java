package dev.drydock.course.raft;

import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The {@link Bug}s, as rows for the benchmark {@code FindMistakes}, which must run in this module's folder. */
public final class FaultySolutions implements Supplier<Map<String, ProtocolProvider<?, ?, ?>>> {
    @Override
    public Map<String, ProtocolProvider<?, ?, ?>> get() {
        Map<String, ProtocolProvider<?, ?, ?>> all = new LinkedHashMap<>();
        Stream.concat(Bug.OF_THE_GUIDE.stream(), Bug.OTHERS.stream())
                .forEach(bug ->
                        all.put("lab: " + bug.name(), compiled(bug, Path.of("target", "bugs", "bug" + all.size()))));
        return all;
    }

    private static ProtocolProvider<?, ?, ?> compiled(Bug bug, Path folder) {
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("Raft.java"), bug.source());
            Files.writeString(
                    folder.resolve("Lab.java"), "public class Lab extends " + LabRaftProvider.class.getName() + " {}");
            return Protocols.with(List.of(folder)).byName().get("lab-raft");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
