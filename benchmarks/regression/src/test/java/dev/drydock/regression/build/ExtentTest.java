package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The worktree of a commit has the files that the user's checkout had when it was at that commit. */
@Tag("process")
class ExtentTest {
    @TempDir
    Path place;

    private Repository user;
    private Repository library;

    /** The project and its submodule each have a folder of texts, and two files in Git LFS. */
    @BeforeEach
    void create() throws IOException {
        user = Repository.in(place);
        library = Repository.in(place.resolve("library"));
        for (Repository each : new Repository[] {library, user}) {
            each.git("lfs", "install", "--local");
            each.git("lfs", "track", "*.bin");
            Files.writeString(
                    Files.createDirectory(each.folder().resolve("docs")).resolve("a.txt"), "text");
            Files.writeString(each.folder().resolve("data.bin"), "first");
            Files.writeString(each.folder().resolve("other data.bin"), "other");
            each.commit("one");
        }
        user.git("submodule", "--quiet", "add", library.folder().toString(), "lib");
        user.git("-C", "lib", "lfs", "install", "--local");
        user.git("-C", "lib", "lfs", "pull");
        user.commitAll("with a submodule");
    }

    /** Each case also changes what is built, so that no cached build is right. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-C lib sparse-checkout set --cone src",
                "-C lib sparse-checkout set --no-cone /docs",
                "sparse-checkout set --cone src",
                "submodule deinit lib",
                "rm data.bin; -c filter.lfs.process= -c filter.lfs.required=false checkout data.bin",
                "rm lib/data.bin; -C lib -c filter.lfs.process= -c filter.lfs.required=false checkout data.bin"
            })
    void aWorktreeLacksWhatTheCheckoutLacks(String steps) throws IOException {
        assertSameFiles();
        user.builds().baseline("HEAD");

        perform(steps);

        assertSameFiles();
        user.builds().baseline("HEAD");
        assertThat(user.built()).isEqualTo(2);
        assertThat(user.notes()).noneMatch(note -> note.startsWith("warning"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mv lib other; commit -m moved; submodule deinit other",
                "mv docs texts; commit -m moved; sparse-checkout set --cone texts",
                "mv docs texts; commit -m moved; sparse-checkout set --cone docs",
                "mv data.bin new.bin; commit -m moved; rm new.bin; -c filter.lfs.process= -c filter.lfs.required=false checkout new.bin"
            })
    void whatOnlyOneBuildHasAfterAMoveIsNamedEachTime(String steps) throws IOException {
        user.builds().baseline("HEAD");
        perform(steps);

        for (String commit : new String[] {"HEAD", "HEAD~1", "HEAD~1"}) {
            user.notes().clear();
            user.builds().baseline(commit);
            assertThat(user.notes().stream().anyMatch(note -> note.contains("files that have moved")))
                    .isEqualTo(!commit.equals("HEAD"));
        }
    }

    @Test
    void aRepositoryThatWasAddedLikeAFileIsASubmodule() throws IOException {
        user.git("clone", "--quiet", library.folder().toString(), "nested");
        user.commitAll("nested");

        assertSameFiles();
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "lib"})
    void largeFilesOfAnOlderCommitComeFromTheClone(String where) throws IOException {
        user.git("-C", where, "lfs", "install", "--local", "--skip-smudge", "--force");
        Map<Path, String> before = files(user.folder());
        change(where);

        assertThat(worktree("HEAD~1")).isEqualTo(before);
    }

    @Test
    void largeFilesThatCannotBeHadAreRefusedUntilTheyAreFetched() throws IOException {
        Map<Path, String> before = files(user.folder());
        String first = user.git("rev-parse", "--short", "HEAD").strip();
        change("lib");
        FileTree.remove(user.folder().resolve(".git/modules/lib/lfs/objects"));

        assertThatThrownBy(() -> user.builds().baseline("HEAD~1"))
                .hasMessageContaining("never fetched (lib/data.bin, lib/other data.bin)")
                .hasMessageContaining("check out " + first + " once and run git lfs pull");
        user.git("checkout", "--quiet", "--recurse-submodules", first);
        user.git("-C", "lib", "lfs", "pull");
        user.git("checkout", "--quiet", "--recurse-submodules", "-");

        assertThat(worktree("HEAD~1")).isEqualTo(before);
    }

    /** Each step is a git command, or removes a file. */
    private void perform(String steps) throws IOException {
        for (String step : steps.split("; ", -1)) {
            if (step.startsWith("rm ")) {
                Files.delete(user.folder().resolve(step.substring("rm ".length())));
            } else {
                user.git(step.split(" ", -1));
            }
        }
    }

    private void change(String where) throws IOException {
        Files.writeString(user.folder().resolve(where).resolve("data.bin"), "the second");
        if (!where.equals(".")) {
            user.git("-C", where, "commit", "--quiet", "--all", "--message", "two");
        }
        user.commitAll("two");
    }

    private void assertSameFiles() throws IOException {
        assertThat(worktree("HEAD")).isEqualTo(files(user.folder()));
    }

    private Map<Path, String> worktree(String commit) throws IOException {
        Checkout checkout = Checkout.around(user.folder()).orElseThrow();
        return new Worktrees(place.resolve("worktrees"), new Locks(place.resolve("locks")))
                .with("test", checkout, Extent.of(checkout.top()), commit, (top, _) -> files(top));
    }

    private static Map<Path, String> files(Path top) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (Path file : FileTree.find(top, 3, (each, _) -> each.toString().matches(".*\\.(bin|txt)"))) {
            files.put(top.relativize(file), Files.readString(file));
        }
        return files;
    }
}
