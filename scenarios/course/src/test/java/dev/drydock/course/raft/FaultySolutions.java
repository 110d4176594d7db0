package dev.drydock.course.raft;

import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Message;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@link Bug}s, as rows for the benchmark {@code FindMistakes}, which must run in this module's folder. The rules for
 * single steps are off, so a strategy must lead a bug to the point where it does harm.
 */
public final class FaultySolutions implements Supplier<Map<String, ProtocolProvider<?, ?, ?>>> {
    @Override
    public Map<String, ProtocolProvider<?, ?, ?>> get() {
        Map<String, ProtocolProvider<?, ?, ?>> all = new LinkedHashMap<>();
        Pattern rows = Pattern.compile(System.getProperty("rows", ""));
        Stream.concat(Bug.OF_THE_GUIDE.stream(), Bug.OTHERS.stream())
                .filter(bug -> rows.matcher(bug.name()).find())
                .forEach(bug -> all.put(bug.name(), compiled(bug, Path.of("target", "bugs", "bug" + all.size()))));
        return all;
    }

    private static <S, M extends Message, O extends Record> ProtocolProvider<S, M, O> withoutRules(
            ProtocolProvider<S, M, O> lab) {
        O options = GroupOptions.read(lab, 3, List.of("rules=none", "studentSaves=true"))
                .options();
        return new ForwardingProvider<>(lab) {
            @Override
            public O defaults() {
                return options;
            }
        };
    }

    static ProtocolProvider<?, ?, ?> compiled(Bug bug, Path folder) {
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("Raft.java"), bug.source());
            Files.writeString(
                    folder.resolve("Lab.java"), "public class Lab extends " + LabRaftProvider.class.getName() + " {}");
            return withoutRules(Protocols.with(List.of(folder)).byName().get("lab-raft"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
