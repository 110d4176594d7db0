package dev.drydock.live.kube;

import tools.jackson.databind.JsonNode;

/**
 * An object of the user's files.
 *
 * @param line on which it begins, from 1
 */
public record KubeObject(String file, int line, JsonNode json) {
    public String apiVersion() {
        return json.path("apiVersion").asString("");
    }

    public String kind() {
        return json.path("kind").asString("");
    }

    public String name() {
        return json.at("/metadata/name").asString("");
    }

    /** Returns {@code default} if the object names none. */
    public String namespace() {
        String named = json.at("/metadata/namespace").asString("");
        return named.isEmpty() ? "default" : named;
    }

    /** Returns kind and name, such as {@code Deployment/web}. */
    public String title() {
        return kind() + "/" + name();
    }

    /** Returns the API group; empty for the core group. */
    String group() {
        return apiVersion().substring(0, Math.max(0, apiVersion().indexOf('/')));
    }

    /** Leaves out the content, which may be secret. */
    @Override
    public String toString() {
        return file + ":" + line + ": " + title();
    }
}
