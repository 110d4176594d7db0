package dev.drydock.scenario.data;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The logs of HAProxy's {@code httplog}, {@code httpslog}, {@code httplog clf} and {@code tcplog}, after any prefix. The
 * work is the total time without that of receiving the request and that in HAProxy's queues, which the simulation has too.
 */
final class HaproxyLog extends ProxyLog {
    private static final List<String> HTTP = List.of("TR", "Tw", "Tc", "Tr", "Ta");
    private static final List<String> TCP = List.of("Tw", "Tc", "Tt");

    /** The time, the frontend, the backend and the server. */
    private static final String ROUTE = "\\[(\\d\\d/\\w{3}/\\d{4}:[^\\]]{8,20})\\]\\s+\\S+\\s+([^\\s/]+)/(\\S+)\\s+";

    private static final Pattern OF_HTTP =
            Pattern.compile(ROUTE + "((?:-?\\d{1,12}/){4}\\+?\\d{1,12})\\s+(-1|\\d+)\\s+(\\+?\\d+)\\s");
    private static final Pattern OF_TCP =
            Pattern.compile(ROUTE + "((?:-?\\d{1,12}/){2}\\+?\\d{1,12})\\s+()(\\+?\\d+)\\s+[A-Za-z-]{2}\\s");

    /** What follows the fields of the combined format: port, milliseconds, frontend, backend, server, timers, state. */
    private static final Pattern OF_CLF = Pattern.compile(
            "( )\\d+ \\d{3} \"\\S+\" \"(\\S+)\" \"(\\S+)\" ((?:-?\\d{1,12} ){4}\\+?\\d{1,12}) [A-Za-z-]{4} ");

    private static final Pattern SEPARATOR = Pattern.compile("[/ ]");

    /** What HAProxy logs if it is given no format. */
    private static final Pattern CONNECT = Pattern.compile("Connect from \\S+ to \\S+ \\(\\S+/(HTTP|TCP)\\)");

    /** What HAProxy logs between requests about its proxies, servers and health checks. */
    private static final Pattern NOTICE = Pattern.compile("(^|\\s)(Proxy \\S+ (started|stopped|hard-stopped)"
            + "|Server \\S+/\\S+ (is|was|enters|remains) |check for (backup )?server \\S+/|has no server available!"
            + "|(Stopping|Pausing|Paused|Enabling|Resumed) (frontend|backend|proxy) )");

    private boolean early;

    /** Rejects a log whose only numbers are addresses and dates. */
    static void refuseWithoutTimers(DataFile file) {
        String start = file.start();
        if (start.contains("Connect from ")
                && CONNECT.matcher(start).find()
                && Log.of(file).isEmpty()) {
            throw file.refused("does not say how long its requests took: add 'option httplog' or 'option tcplog' to"
                    + " HAProxy's frontend");
        }
    }

    @Override
    public boolean split(String line, BiConsumer<String, String> field) {
        for (Pattern format : List.of(OF_HTTP, OF_TCP)) {
            Matcher found = format.matcher(line);
            // The fields keep their numbers, as in any access log.
            if (found.find() && AccessLog.NUMBERED.split(line.substring(found.start(), found.end()), field)) {
                field.accept("status", found.group(5));
                field.accept("bytes", found.group(6).replace("+", ""));
                addTimers(found, found.group(5), field);
                return true;
            }
        }
        Matcher found = OF_CLF.matcher(line);
        if (!found.find() || !AccessLog.UNTIMED.split(line, field)) {
            return false;
        }
        addTimers(found, AccessLog.fields(line).get(2), field);
        return true;
    }

    /** A timer is -1 if its phase was not completed. With {@code logasap} the total has a plus sign, and ends before the data is sent. */
    private void addTimers(Matcher line, String status, BiConsumer<String, String> field) {
        String[] timers = SEPARATOR.split(line.group(4), -1);
        List<String> names = timers.length == TCP.size() ? TCP : HTTP;
        boolean tcp = names.equals(TCP);
        boolean partial = timers[timers.length - 1].startsWith("+");
        // Names such as <NOSRV> and <STATS> say that HAProxy answered by itself.
        boolean served = !line.group(3).startsWith("<") && !(tcp && partial);
        long work = 0;
        for (int i = 0; i < timers.length; i++) {
            long millis = Long.parseLong(timers[i].replace("+", ""));
            field.accept(names.get(i), millis < 0 ? "" : Long.toString(millis));
            served &= millis >= 0;
            work += i == timers.length - 1 ? millis : i < names.indexOf("Tc") ? -millis : 0;
        }
        early |= served && partial;
        add(field, served ? Long.toString(Math.max(0, work)) : "", line.group(2), tcp || status.equals(UPGRADE));
    }

    @Override
    public String record() {
        return "a request in a default format of HAProxy";
    }

    @Override
    public boolean isNotice(String line) {
        return NOTICE.matcher(line).find();
    }

    @Override
    boolean isTimer(String field) {
        return field.equals(WORK) || HTTP.contains(field) || TCP.contains(field);
    }

    @Override
    boolean isTotal(String field) {
        return field.equals((hasRequests() ? HTTP : TCP).getLast());
    }

    @Override
    String work(String file) {
        return "HAProxy's total time in " + file + " without "
                + (hasRequests() ? "receiving and queueing (Ta - TR - Tw)" : "queueing (Tt - Tw)")
                + (early ? ", which logasap ends at the response headers" : "");
    }
}
