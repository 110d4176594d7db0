package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    private static final String ONE = """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        """;
    private static final String KEYED = """
        {:process 0, :type :invoke, :f :read, :value [7 nil]}
        {:process 0, :type :ok, :f :read, :value [7 1]}
        """;
    private static final String LINES = "3\t:invoke\t:read\tnil\n3\t:ok\t:read\tnil\n";

    @TempDir
    private Path folder;

    @Test
    void modelIsTheOneAskedForOrThatOfTheOperations() throws IOException {
        Path one = write("one.edn", ONE);
        assertThat(open(one).history().model()).isEqualTo("cas-register");
        assertThat(open(one).history().notes()).noneMatch(note -> note.contains("keys"));
        assertThat(open(one, "register").history().model()).isEqualTo("register");
        Path keyed = write("keyed.edn", KEYED);
        assertThat(open(keyed).history().model()).isEqualTo("kv");
        assertThat(open(keyed, "kv").history().notes()).noneMatch(note -> note.contains("keys"));
        Checked misjudged = open(keyed, "register").history();
        assertThat(misjudged.model()).isEqualTo("kv");
        assertThat(misjudged.notes())
                .contains("The operations have keys, so each key is a register of its own, as with --model kv.");
    }

    @Test
    void compressedFilesAreOpened() throws IOException {
        Path file = write("history.edn.gz", "");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(ONE.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(operations(file)).isOne();
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 20));
        assertThatThrownBy(() -> open(file)).hasMessage(file + ": this compressed file is truncated");
    }

    @Test
    void damageIsNotTakenForAnErrorInTheText() throws IOException {
        Path file = write("history.edn.gz", "");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(("{:type}" + ONE.repeat(5_000)).getBytes(StandardCharsets.UTF_8));
        }
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 6] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> open(file)).hasMessage(file + ": this compressed file is damaged");
    }

    @Test
    void textMayBeInUtf16OrHaveAByteOrderMark() throws IOException {
        Path file = folder.resolve("history.edn");
        Files.write(file, ("\uFEFF" + ONE).getBytes(StandardCharsets.UTF_16LE));
        assertThat(operations(file)).isOne();
        Files.write(file, ONE.getBytes(StandardCharsets.UTF_16));
        assertThat(operations(file)).isOne();
        Files.writeString(file, "\uFEFF" + ONE);
        assertThat(operations(file)).isOne();
    }

    @Test
    void bestFileOfARunIsRead() throws IOException {
        write("store/etcd/2023/jepsen.log", LINES.replace("3\t:", "INFO jepsen.util: 3\t:"));
        Path run = folder.resolve("store/etcd/2023");
        assertThat(open(run).name()).endsWith("jepsen.log");
        write("store/etcd/2023/history.txt", LINES);
        assertThat(open(run).name()).endsWith("history.txt");
        write("store/etcd/2023/history.edn", ONE);
        assertThat(open(run).name()).endsWith("history.edn");
        assertThat(open(run).notes()).isEmpty();
    }

    @Test
    void anotherFileIsReadWhereTheBestIsDamaged() throws IOException {
        write("run/history.edn", ONE + "{:process 4, :ty");
        write("run/history.txt", LINES);
        HistoryFile read = open(folder.resolve("run"));
        assertThat(read.name()).endsWith("history.txt");
        assertThat(read.notes()).singleElement().asString().contains("history.edn: line 3, column 1: what starts");
    }

    @Test
    void lastRunOfAStoreIsRead() throws IOException {
        write("store/etcd/2023/history.edn", ONE);
        write("store/zookeeper/2022/history.edn", ONE);
        HistoryFile read = open(folder.resolve("store"));
        assertThat(read.name()).contains("2023");
        assertThat(read.notes()).singleElement().asString().contains("has 2 runs");
        Files.createSymbolicLink(folder.resolve("store/latest"), folder.resolve("store/zookeeper/2022"));
        assertThat(List.of("store", "store/latest"))
                .allSatisfy(name -> assertThat(open(folder.resolve(name)).name())
                        .isEqualTo(folder.resolve("store/zookeeper/2022/history.edn")
                                .toString()));
    }

    @Test
    void whatIsNoHistoryIsNamed() throws IOException {
        assertThatThrownBy(() -> open(folder))
                .hasMessageContaining("this folder must contain history.edn, history.txt or");
        assertThatThrownBy(() -> open(folder.resolve("none.edn"))).hasMessageEndingWith("no such file");
        assertThatThrownBy(() -> open(write("test.jepsen", "JEPSEN\0\0\0")))
                .hasMessageContaining("one of Jepsen's binary files");
        assertThatThrownBy(() -> open(write("page.edn", "<!DOCTYPE html><html>")))
                .hasMessageContaining("it is a web page");
        assertThatThrownBy(() -> open(write("cut.edn", ONE + "{:process 7")))
                .hasMessageContaining(": line 3, column 1:");
    }

    @Test
    void historyOfTheNemesisAloneIsValid() throws IOException {
        HistoryFile read = open(write("nemesis.edn", "{:process :nemesis, :type :info, :f :start}"));
        assertThat(read.history().operations()).isEmpty();
        assertThat(read.history().notes()).singleElement().asString().contains("no client operations");
    }

    private static HistoryFile open(Path path) {
        return open(path, null);
    }

    private static HistoryFile open(Path path, String model) {
        return HistoryFile.open(path.toString(), ModelChoice.of(model, List.of(), null, null));
    }

    private static int operations(Path path) {
        return open(path).history().operations().size();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
