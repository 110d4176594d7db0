package dev.example.kraft;

import dev.drydock.protocol.guest.Host;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Sends KRaft's log to {@code node-logs}, from {@code INFO} up. Drydock does this itself for rewritten guests. */
final class HostLogger extends LegacyAbstractLogger {
    private final Host host;

    private HostLogger(Host host) {
        this.host = host;
    }

    static LogContext context(Host host) {
        return new LogContext() {
            @Override
            public Logger logger(Class<?> owner) {
                return new HostLogger(host);
            }
        };
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] values, Throwable thrown) {
        host.log(level + " " + MessageFormatter.basicArrayFormat(pattern, values)
                + (thrown == null ? "" : ": " + thrown));
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return HostLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
