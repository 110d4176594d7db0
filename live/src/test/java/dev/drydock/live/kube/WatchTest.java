package dev.drydock.live.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.drydock.live.service.HangGuard;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class WatchTest {
    private static String pod(String uid, int version) {
        return "{'metadata':{'uid':'%s','resourceVersion':'%d'}}".formatted(uid, version);
    }

    private static String list(int version, String... pods) {
        return "{'metadata':{'resourceVersion':'%d'},'items':[%s]}".formatted(version, String.join(",", pods));
    }

    @Test
    void resumesListsAgainAndReportsAFailedListener() throws Exception {
        List<String> answers = List.of(
                list(2, pod("a", 1), pod("b", 2)),
                "{'type':'ADDED','object':" + pod("c", 3) + "}\n",
                "{'type':'ERROR','object':{'code':410}}\n",
                list(9, pod("b", 2), pod("c", 8)),
                "{'type':'ADDED','object':" + pod("last", 10) + "}\n");
        List<String> asked = new CopyOnWriteArrayList<>();
        List<String> heard = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/pods", exchange -> {
            byte[] body = answers.get(asked.size()).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            asked.add(exchange.getRequestURI().toString().replaceAll(".*resourceVersion=", ""));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        KubeApi api = new KubeApi(
                "http://127.0.0.1:" + server.getAddress().getPort(), "token", SSLContext.getDefault(), () -> {});
        try {
            api.watch("/pods", (change, pod) -> {
                String uid = pod.at("/metadata/uid").asString();
                if (uid.equals("last")) {
                    throw new IllegalStateException("from the listener");
                }
                heard.add(change + " " + uid);
            });
            assertThatThrownBy(() -> HangGuard.eventually(() -> {
                        api.checkWatches();
                        return false;
                    }))
                    .hasMessage("from the listener");
        } finally {
            api.close();
            server.stop(0);
        }
        assertThat(asked).containsExactly("/pods", "2", "3", "/pods", "9");
        assertThat(heard).containsExactly("ADDED a", "ADDED b", "ADDED c", "DELETED a", "MODIFIED c");
    }
}
