package dev.drydock.balance.proxy;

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
