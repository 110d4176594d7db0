package dev.drydock.live.discovery;

import dev.drydock.live.system.SystemHttp;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Reads the keys of a service from etcd once, and then watches them from the revision that it has, so that nothing is
 * missed when the watch moves to another member.
 */
final class PrefixWatch implements Listing {
    private static final long RETRY_NANOS = 100_000_000;
    private static final long UNREAD = 0;

    private final EtcdMembers members;
    private final Map<String, String> range;
    private final Set<String> keys = new TreeSet<>();
    private long revision = UNREAD;

    PrefixWatch(EtcdMembers members, String service) {
        this.members = members;
        String prefix = EtcdMembers.prefix(service);
        this.range = Map.of("key", EtcdMembers.encoded(prefix), "range_end", EtcdMembers.encoded(prefix + "~"));
    }

    @Override
    public long read(Consumer<Collection<String>> listed) throws IOException {
        if (revision == UNREAD) {
            JsonNode all = members.call("/v3/kv/range", range, members.requestNanos());
            keys.clear();
            all.path("kvs").forEach(entry -> keys.add(key(entry)));
            revision = all.at("/header/revision").asLong(UNREAD);
            listed.accept(keys);
        }
        try {
            watch(listed);
        } finally {
            members.next();
        }
        return RETRY_NANOS;
    }

    private void watch(Consumer<Collection<String>> listed) throws IOException {
        Map<String, Object> request = new TreeMap<>(range);
        request.put("start_revision", revision + 1);
        SystemHttp watch = members.watch(Map.of("create_request", request));
        try {
            BufferedReader lines = new BufferedReader(new InputStreamReader(watch.stream(), StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode result =
                        EtcdMembers.requireResult(SystemHttp.parse(line)).path("result");
                if (result.path("canceled").asBoolean(false)) {
                    revision = result.has("compact_revision") ? UNREAD : revision;
                    return;
                }
                result.path("events").forEach(this::apply);
                listed.accept(keys);
            }
        } finally {
            watch.disconnect();
        }
    }

    private void apply(JsonNode event) {
        if (event.path("type").asString("PUT").equals("DELETE")) {
            keys.remove(key(event.path("kv")));
        } else {
            keys.add(key(event.path("kv")));
        }
        revision = event.at("/kv/mod_revision").asLong(revision);
    }

    private static String key(JsonNode entry) {
        return new String(Base64.getDecoder().decode(entry.path("key").asString("")), StandardCharsets.UTF_8);
    }

    @Override
    public long retryNanos() {
        return RETRY_NANOS;
    }
}
