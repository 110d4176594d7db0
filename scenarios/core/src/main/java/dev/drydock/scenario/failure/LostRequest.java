package dev.drydock.scenario.failure;

import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.FaultBand;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Names the first request of trial 1 that did not succeed, with its node and the faults at that time. */
public final class LostRequest {
    private static final CSVFormat TABLE =
            CSVFormat.RFC4180.builder().setHeader().get();
    private static final int LONGEST = 60;

    private LostRequest() {}

    /** Returns the sentences; empty if the folder has no table of the trial's operations, or all of them succeeded. */
    public static Optional<String> of(RunFolder folder, List<FaultBand> faults) {
        try (Reader in = Files.newBufferedReader(folder.file(RunFolder.HISTORY_TABLE));
                CSVParser rows = TABLE.parse(in)) {
            return rows.stream()
                    .filter(row -> !row.get("outcome").equals("ok"))
                    .findFirst()
                    .map(row -> words(row, faults));
        } catch (IOException | UncheckedIOException | IllegalArgumentException missingOrEdited) {
            return Optional.empty();
        }
    }

    private static String words(CSVRecord row, List<FaultBand> faults) {
        long sent = Long.parseLong(row.get("invokedNanos"));
        String request = (row.get("request") + " " + row.get("value")).strip();
        return "For example, in trial 1 client " + row.get("client") + " sent \"" + ShortText.of(request, LONGEST)
                + "\" to "
                + row.get("node") + " at " + TimeText.seconds(sent, 3)
                + (row.get("outcome").equals("failed") ? ", and it failed." : ", and got no definite answer.")
                + faults(faults, sent);
    }

    private static String faults(List<FaultBand> all, long sent) {
        List<String> during = all.stream()
                .filter(fault -> fault.fromNanos() <= sent && sent < fault.untilNanos())
                .map(LostRequest::fault)
                .toList();
        if (!during.isEmpty()) {
            return " That was during " + ListText.of(during, "and") + ".";
        }
        return all.stream()
                .filter(fault -> fault.fromNanos() > sent)
                .findFirst()
                .map(next -> " No fault was in effect yet; the next was " + fault(next) + ".")
                .orElse(" No fault was in effect.");
    }

    private static String fault(FaultBand fault) {
        return "the fault \"" + fault.what() + "\" (" + TimeText.seconds(fault.fromNanos(), 3) + " to "
                + TimeText.seconds(fault.untilNanos(), 3) + ")";
    }
}
