package dev.drydock.imports.haproxy;

import java.util.regex.Pattern;

/** Sorts HAProxy's keywords. Those that are read or listed are spelt out, so that no other word of a file is ever shown. */
enum Keywords {
    PROXY_SECTION("defaults|frontend|backend|listen"),
    OTHER_SECTION(
            "global|peers|resolvers|userlist|cache|ring|mailers|program|http-errors|fcgi-app|log-forward|log-profile|crt-store|traces|acme"),
    TWO_WORDS("option|timeout|(http|tcp)-check"),
    CHECK("option (httpchk|smtpchk|ssl-hello-chk|(tcp|mysql|pgsql|redis|ldap|spop|external)-check)"),
    READ("""
            mode|balance|hash-(type|balance-factor|preserve-affinity)|retries|retry-on|maxconn|disabled|http-reuse
            timeout (connect|server|queue|check|tunnel)|option (redispatch|allbackups)"""),
    LISTED("""
            use_backend|use-server|cookie|dynamic-cookie-key|appsession|stick|(force-|ignore-)?persist|dispatch|redirect|filter|bind
            (http|tcp)-(request|response)|rate-limit|backlog|max-keep-alive-queue|load-server-state-from-file|block
            option (persist|prefer-last-server|transparent|http-tunnel)|(http|tcp)-check (expect|connect)
            nbproc|max(conn|sess|ssl)rate|maxsslconn|lua-load"""),
    /** Matches the first three words of a line. */
    HARMLESS("""
            (acl|bind-process|capture|compression|declare|description|email-alert|error\\S+|http-error|id|guid|log\\S*
            monitor\\S*|source|stats|stick-table|unique-id-\\S+|(cli|srv)tcpka-\\S+|http-send-name-header|fullconn
            http-after-response|external-check|clitimeout|(req|rsp)i?(add|del|rep)|filter (compression|trace)
            timeout (client\\S*|server-fin|http-request|http-keep-alive|tarpit)|(http-request )?redirect scheme
            option (\\S*log\\S*|forward(for|ed)|originalto|\\S*tcpka|splice-\\S+|tcp-smart-\\S+|contstats|socket-stats
            accept-\\S+|h1-\\S+|http-(ignore-probes|no-delay|use-htx|pretend-keepalive|buffer-request)|nolinger|abortonclose)
            (http|tcp)-check (send\\S*|comment|disable-on-404)|tcp-request inspect-delay
            http-(request|response) ((set|add|del|replace)-(header|value|path|uri|query|log-level|var\\S*)|capture)
            daemon|master-worker|user|group|[ug]id|chroot|pidfile|node|nbthread|cpu-\\S+|ulimit-n|quiet|debug|localpeer
            (ssl-|tune\\.)\\S+|(ca|crt)-base|spread-checks|hard-stop-after|server-state-\\S+|noreuseport|strict-limits) .*"""),
    SERVER_FLAG("check|backup|disabled|agent-check"),
    SERVER_READ(
            "weight|maxconn|inter|fall|rise|observe|on-error|error-limit|slowstart|max-reuse|pool-(max-conn|purge-delay)"),
    SERVER_LISTED(
            "minconn|maxqueue|(fast|down)inter|track|on-marked-(down|up)|redir|port|addr|proto|alpn|init-state|agent-check"),
    SERVER_HARMLESS_FLAG(
            "(no-|force-)?((check-)?(ssl|send-proxy\\S*)|ssl-reuse|sslv3|tlsv1\\d|tls-tickets|tfo)|allow-0rtt|(non-)?stick"),
    SERVER_HARMLESS("""
            cookie|id|guid|(ca|crl)-file|crt|ciphers(uites)?|verify(host)?|sni|ssl-m(in|ax)-ver|check-(sni|alpn|proto)|ws
            init-addr|resolvers|resolve-\\S+|source|usesrc|interface|namespace|proxy-v2-options|agent-(send|inter|addr|port)""");

    private final Pattern pattern;

    Keywords(String alternatives) {
        pattern = Pattern.compile(alternatives.replace('\n', '|'));
    }

    /** Looks only at the start of a long text, which no keyword is. */
    boolean has(String words) {
        return pattern.matcher(words).region(0, Math.min(words.length(), 200)).matches();
    }
}
