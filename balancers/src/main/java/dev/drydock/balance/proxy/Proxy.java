package dev.drydock.balance.proxy;

import java.util.Locale;

/** The proxies that have a table. */
public enum Proxy {
    HAPROXY("HAProxy"),
    NGINX("nginx"),
    ENVOY("Envoy"),
    ISTIO("Istio");

    private final String title;

    Proxy(String title) {
        this.title = title;
    }

    /** Returns the proxy with this {@link #word}. */
    public static Proxy named(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Returns the name as a scenario spells it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name as its makers spell it. */
    public String title() {
        return title;
    }

    public ProxyTable table() {
        return switch (this) {
            case HAPROXY -> HaproxyTable.TABLE;
            case NGINX -> NginxTable.TABLE;
            case ENVOY -> EnvoyTable.TABLE;
            case ISTIO -> IstioTable.TABLE;
        };
    }
}
