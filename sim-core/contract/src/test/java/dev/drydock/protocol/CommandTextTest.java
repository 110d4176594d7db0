package dev.drydock.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandTextTest {

    @Test
    void commandsAreWrittenInOneShortForm() {
        assertThat(CommandText.of(new KeyValueCommand.Get("k0"))).isEqualTo("k0?");
        assertThat(CommandText.of(new KeyValueCommand.Put("k0", "a"))).isEqualTo("k0=a");
        assertThat(CommandText.of(new KeyValueCommand.Cas("k0", "a", "b"))).isEqualTo("k0:a>b");
        assertThat(CommandText.of(new Administration.AddMember(new NodeId(4)))).isEqualTo("add n4");
        assertThat(CommandText.of(new Administration.TransferLeadership(Optional.empty())))
                .isEqualTo("transfer");
    }

    @Test
    void onlyTheDotsOfWorkloadsAreLeftOut() {
        assertThat(CommandText.of(new KeyValueCommand.Put("k0", "17:3....."))).isEqualTo("k0=17:3");
        assertThat(CommandText.of(new KeyValueCommand.Put("k0", "wait..."))).isEqualTo("k0=wait...");
        assertThat(CommandText.of(new KeyValueCommand.Put("k0", "3..."))).isEqualTo("k0=3...");
    }

    @Test
    void requestsBeginWithAVerb() {
        assertThat(CommandText.request(new KeyValueCommand.Get("k0"))).isEqualTo("read k0");
        assertThat(CommandText.request(new KeyValueCommand.Put("k0", "17:3...")))
                .isEqualTo("write k0=17:3");
        assertThat(CommandText.request(new KeyValueCommand.Cas("k0", "a", "b")))
                .isEqualTo("compare-and-set k0 from a to b");
        assertThat(CommandText.brief(new KeyValueCommand.Get("k0"))).isEqualTo("read k0");
        assertThat(CommandText.brief(new KeyValueCommand.Put("k0", "a"))).isEqualTo("k0=a");
    }
}
