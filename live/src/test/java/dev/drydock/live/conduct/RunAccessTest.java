package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.conduct.Member.Kind;
import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RunAccessTest {
    private static final String TOKEN = "a-token-that-nobody-may-see";

    private static ProcessAddress at(int port) {
        return new ProcessAddress(
                new Address("127.0.0.1", port),
                new Address("127.0.0.1", port + 1),
                new Address("127.0.0.1", port + 2),
                "");
    }

    @Test
    void saysWhereProcessesListenAndKeepsTheTokenToTheUser() throws IOException {
        List<Member> members = List.of(
                new Member("n1", Kind.NODE, null, at(7_000), Limits.NONE),
                new Member("load", Kind.LOAD, null, at(8_000), Limits.NONE));
        List<String> notes = new ArrayList<>();
        Path folder;
        try (RunAccess access = RunAccess.open("d-access", members, TOKEN)) {
            access.report(notes::add);
            String all = String.join("\n", notes);
            assertThat(all)
                    .contains("n1 at http://127.0.0.1:7002")
                    .contains("http://127.0.0.1:7000/metrics")
                    .doesNotContain(TOKEN, "load at");
            folder = Path.of(notes.getLast().replaceFirst(".*-H @(.*) http.*", "$1"))
                    .getParent();
            assertThat(folder.resolve("token")).hasContent(TOKEN);
            assertThat(folder.resolve("authorization")).hasContent("Authorization: Bearer " + TOKEN);
            for (String secret : List.of("token", "authorization")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(secret))))
                        .isEqualTo("rw-------");
            }
        }
        assertThat(folder).doesNotExist();
    }
}
