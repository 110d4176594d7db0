package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Exchange;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Outcome;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HistoryCsv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LostRequestTest {
    @Test
    void namesTheRequestItsNodeAndTheFault(@TempDir Path path) throws IOException {
        RunFolder folder = new RunFolder(path);
        List<FaultBand> faults = List.of(new FaultBand("isolate n1", 1_000_000_000, 3_000_000_000L));
        assertThat(LostRequest.of(folder, faults)).isEmpty();

        Files.writeString(folder.file(RunFolder.HISTORY_TABLE), """
            invokedNanos,completedNanos,client,node,request,value,outcome,answer
            5,9,0,n1,txn,r 1,ok,r 1 nil
            2000000000,,3,n2,txn,"w 1 3, r 2",unknown,
            """);

        assertThat(LostRequest.of(folder, faults).orElseThrow())
                .contains("client 3 sent \"txn w 1 3, r 2\" to n2 at 2.000 s", "during the fault \"isolate n1\"");
        assertThat(LostRequest.of(folder, List.of()).orElseThrow()).endsWith("No fault was in effect.");
    }

    @Test
    void readsEveryRowThatTheTableCanHave(@TempDir Path path) throws IOException {
        RunFolder folder = new RunFolder(path);
        StringBuilder table = new StringBuilder();
        HistoryCsv.write(
                List.of(
                        new Exchange(0, "n1", "echo", "a\n1,2,3,n9,echo,b,failed,", 1, 2, Outcome.OK, ""),
                        new Exchange(1, "n2", "echo", "say \"hi\", twice", 3, 4, Outcome.FAIL, "")),
                table);
        Files.writeString(folder.file(RunFolder.HISTORY_TABLE), table);

        assertThat(LostRequest.of(folder, List.of()).orElseThrow())
                .contains("client 1 sent \"echo say \"hi\", twice\" to n2", "and it failed");
    }
}
