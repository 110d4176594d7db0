package dev.drydock.imports.nginx;

import java.util.List;
import java.util.regex.Pattern;

/** The directives outside upstreams that are read or harmless. All others are listed. */
final class Vocabulary {
    private static final String MODULE = "(proxy|grpc|fastcgi|uwsgi|scgi|memcached)_";

    static final Pattern PASS = Pattern.compile(MODULE + "pass");
    static final List<String> BLOCKS = List.of("http", "stream", "events", "server", "location", "if", "limit_except");

    private static final Pattern NAME = Pattern.compile("[a-zA-Z]\\w{0,63}");
    private static final Pattern READ = Pattern.compile(MODULE + "(pass|" + String.join("|", Route.SETTINGS) + ")");
    private static final Pattern STOCK_FILES =
            Pattern.compile("mime\\.types$|(cgi|wsgi)(_params|\\.conf)$|modules[^/]{0,9}/");

    /** A cache or a limit is listed where it is switched on, and not again for each of its details. */
    private static final Pattern PASSED_OVER = Pattern.compile(
            """
            upstream worker_processes match user pid daemon env load_module use multi_accept pcre_jit
            worker_rlimit_* listen server_name* server_tokens http2* http3* quic_* ssl* *_log log_* gzip* gunzip brotli*
            add_header* add_trailer more_*_headers expires etag charset* types default_type *_hash_*_size root alias index
            autoindex* try_files rewrite return break set map geo split_clients internal error_page allow deny auth_basic*
            sendfile* tcp_no* client_* large_client_header_buffers send_timeout keepalive_* lingering_* open_file_cache*
            reset_timedout_connection resolver* real_ip_* set_real_ip_from *_redirect underscores_in_headers sub_filter*
            ignore_invalid_headers chunked_transfer_encoding stub_status status_zone vhost_traffic_status* lua_package_*
            limit_(req|conn)_(zone|status|log_level) @(ssl*|*_headers?|param|index|split_path_info|http_version|keep_conn)
            @(buffer*|busy_buffers_size|*temp_*|cookie_*|cache_*|no_cache|protocol|send_timeout|intercept_errors)
            """.strip().replaceAll("\\s", "|").replace("*", "\\w*").replace("@", MODULE));

    private Vocabulary() {}

    /** Refuses what can be no directive, so that only names of directives are ever printed. */
    static void check(Statement statement) {
        if (!NAME.matcher(statement.name()).matches()) {
            throw statement.place().error("a directive must begin with its name; render a template first");
        }
        if (statement.arguments().stream().skip(1).anyMatch(READ.asMatchPredicate())) {
            throw statement.place().error("a directive must end with ; before the next begins");
        }
    }

    static boolean isListed(Statement statement) {
        String name = statement.name();
        if (statement.is("include")) {
            return !STOCK_FILES.matcher(statement.value()).find();
        } else if (statement.is("error_page")) {
            return statement.arguments().stream().anyMatch(word -> word.startsWith("=") || word.startsWith("@"));
        } else if (name.endsWith("_request_buffering") || name.endsWith("_cache")) {
            return statement.arguments().contains("off") != name.endsWith("_cache")
                    && !PASSED_OVER.matcher(name).matches();
        }
        return !BLOCKS.contains(name)
                && !READ.matcher(name).matches()
                && !PASSED_OVER.matcher(name).matches();
    }
}
