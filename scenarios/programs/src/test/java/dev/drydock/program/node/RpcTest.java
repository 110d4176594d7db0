package dev.drydock.program.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.workload.NumberSet;
import dev.drydock.protocol.workload.TransactionStep;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.NodeNaming;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class RpcTest {
    private static final NodeNames NAMES = new NodeNames(3, new NodeNaming(3));
    private static final MessageIds IDS = new MessageIds();
    private static final Command WRITE = new KeyValueCommand.Put("k3", "17");

    private static Envelope sent(Command command, long sequence) {
        return Call.message(new ClientRequest(new RequestId(7, sequence), command), new NodeId(1), NAMES, IDS);
    }

    /** Reads an answer as a node would that has never seen the request. */
    private static Reply reply(Command command, String fields) {
        long sequence = command.readOnly() ? -12 : 12;
        Envelope request = sent(command, sequence);
        Call call = IDS.call(request.src(), request.fields().get("msg_id").longValue())
                .orElseThrow();
        assertThat(call.id()).isEqualTo(new RequestId(7, sequence));
        return call.rpc().reply((ObjectNode) Envelope.JSON.readTree("{" + fields.replace('\'', '"') + "}"));
    }

    @Test
    void onlyListedErrorsAreDefinite() {
        for (int code : new int[] {1, 10, 11, 12, 14, 20, 21, 22, 30}) {
            assertThat(reply(WRITE, "'type':'error','code':" + code)).isEqualTo(new Reply.Refused("error " + code));
        }
        for (int code : new int[] {0, 13, 15, 1000}) {
            assertThat(reply(WRITE, "'type':'error','code':" + code)).isEqualTo(Reply.unknown("error " + code));
        }
        assertThat(reply(WRITE, "'type':'error','text':'late'")).isEqualTo(Reply.unknown("error 0: late"));
    }

    @Test
    void everyValueIsAnIntegerThatReadsBackAndNothingElseDoes() {
        for (String value : List.of("0", "17", "-", "a", "x:a", "007", "-5", "~~~~~~~")) {
            assertThat(Numbers.value(value).isIntegralNumber()).as(value).isTrue();
            assertThat(read(Numbers.value(value).toString())).contains(value);
        }
        assertThat(read("'17'")).contains("\"17\"");
        assertThat(read("17.0")).contains("17.0");
        assertThat(read("null")).isEmpty();
    }

    private static Optional<String> read(String json) {
        Reply reply = reply(new KeyValueCommand.Get("k3"), "'type':'read_ok','value':" + json);
        return ((KeyValueResult.Found) ((Reply.Answered) reply).result()).value();
    }

    @Test
    void theReadsOfOtherWorkloadsAreToldApart() {
        assertThat(reply(new WorkloadCommand.ReadMessages(), "'type':'read_ok','messages':[2,'x',1]"))
                .isEqualTo(new Reply.Answered(new WorkloadResult.Values(NumberSet.of(1, 2), List.of("\"x\""))));
        assertThat(reply(new WorkloadCommand.ReadElements(), "'type':'read_ok','value':null"))
                .isEqualTo(new Reply.Answered(WorkloadResult.Values.of(List.of())));
        assertThat(reply(new WorkloadCommand.ReadCounter(), "'type':'read_ok','value':-4"))
                .isEqualTo(new Reply.Answered(new WorkloadResult.Count(-4)));
        assertThat(reply(new WorkloadCommand.Generate(), "'type':'generate_ok','id':{'b':['1'],'a':1}"))
                .isEqualTo(new Reply.Answered(new WorkloadResult.Id("{\"a\":1,\"b\":[\"1\"]}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            send   | 'offset':'3'                  | offset "3"; it must be an integer
            poll   | 'msgs':null                   | or {} for no messages
            poll   | 'msgs':{'a':5}                | each key must have a list
            poll   | 'msgs':{'a':[7]}              | the entry 7; each must be [offset, message]
            list   | 'offsets':{'a':null}          | leave out a key without a commit
            append | 'txn':{}                      | the list of the request's steps
            append | 'txn':[['r',1,5]]             | a read must return a list of integers
            append | 'txn':[['w',1,5]]             | or ["append", key, value]
            w      | 'txn':[['r','1',5]]           | with the request's integers
            w      | 'txn':[['r',1,[5]]]           | a read must return an integer, or null
            """)
    void aMalformedAnswerOfLogsOrTransactionsIsNamed(String request, String field, String how) {
        WorkloadCommand command = switch (request) {
            case "send" -> new WorkloadCommand.Send("a", 7);
            case "poll" -> new WorkloadCommand.Poll(Map.of("a", 0L));
            case "list" -> new WorkloadCommand.ListCommittedOffsets(List.of("a"));
            case "append" -> new WorkloadCommand.Transaction(List.of(new TransactionStep.Append(1, 5)));
            default -> new WorkloadCommand.Transaction(List.of(new TransactionStep.Write(1, 5)));
        };

        assertThatThrownBy(() -> reply(command, "'type':'" + command.verb() + "_ok'," + field))
                .isInstanceOf(Violation.class)
                .hasMessageContaining(how);
    }

    @Test
    void aLogWithoutMessagesMayBeNull() {
        assertThat(reply(new WorkloadCommand.Poll(Map.of("a", 0L)), "'type':'poll_ok','msgs':{'a':null}"))
                .isEqualTo(new Reply.Answered(new WorkloadResult.Polled(Map.of("a", List.of()))));
    }

    @Test
    void theRootOfATopologyIsN0() {
        List<NodeId> root = List.of(new NodeId(1));
        Command star = new WorkloadCommand.Neighbours(List.of(List.of(new NodeId(2), new NodeId(3)), root, root));

        assertThat(sent(star, 0).fields().get("topology"))
                .hasToString("{'n0':['n1','n2'],'n1':['n0'],'n2':['n0']}".replace('\'', '"'));
    }

    @Test
    void aMessageKeepsItsNumbersAndIsShortForPeople() {
        String body =
                "{'type':'append','msg_id':4,'at':1.10,'id':12345678901234567890123,'log':[[1,2,3],[4,5,6],[7,8,9],[0]]}"
                        .replace('\'', '"');
        Envelope message = Envelope.parse("{\"src\": \"n1\", \"dest\": \"n2\", \"body\": " + body + "}");

        assertThat(message.body()).isEqualTo(body);
        assertThat(message.brief()).isEqualTo("append at=1.10 id=12345678901234567890123 log=[4 items]");
    }
}
