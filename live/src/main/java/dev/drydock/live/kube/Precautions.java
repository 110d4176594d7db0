package dev.drydock.live.kube;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the user's objects from acting outside the control plane, and their secrets out of messages. */
final class Precautions {
    private static final Set<String> CALLING = Set.of(
            "admissionregistration.k8s.io/MutatingWebhookConfiguration",
            "admissionregistration.k8s.io/ValidatingWebhookConfiguration",
            "apiregistration.k8s.io/APIService");
    private static final String RECLAIM = "persistentVolumeReclaimPolicy";

    private Precautions() {}

    /** Returns true if the object's purpose is to make the server call an address. */
    static boolean calls(KubeObject object) {
        return CALLING.contains(object.group() + "/" + object.kind());
    }

    /** Removes from an object what would act outside, and says what that was; empty if nothing. */
    static String disarm(ObjectNode object) {
        String kind = object.path("kind").asString("");
        if (!(object.path("spec") instanceof ObjectNode spec)) {
            return "";
        }
        if (kind.equals("CustomResourceDefinition") && spec.path("conversion").has("webhook")) {
            spec.remove("conversion");
            return "its conversion webhook is left out, because the server would call its address";
        }
        if (kind.equals("PersistentVolume")
                && spec.has("hostPath")
                && !spec.path(RECLAIM).asString("Retain").equals("Retain")) {
            spec.put(RECLAIM, "Retain");
            return "its reclaim policy is left out, because a controller could delete its hostPath on this machine";
        }
        return "";
    }

    /** Returns a message about an object without copies of the whole object, and without the values of a Secret. */
    static String redact(KubeObject object, String message) {
        String text = message.replaceAll("(?s)^.*\"object.json\": ", "")
                .replaceAll("patch: Invalid value: \"(?:[^\"\\\\]++|\\\\.)*+\": ", "");
        if (object.kind().equals("Secret")) {
            for (String key : List.of("data", "stringData")) {
                for (JsonNode value : object.json().path(key)) {
                    if (!value.asString("").isBlank()) {
                        text = text.replaceAll("(?<!\\w)" + Pattern.quote(value.asString("")) + "(?!\\w)", "redacted");
                    }
                }
            }
        }
        return text.strip().replaceAll("\\s*\\n\\s*", " ");
    }
}
