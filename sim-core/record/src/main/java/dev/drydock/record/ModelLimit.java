package dev.drydock.record;

/**
 * A way in which the model differs from real systems, and which could change the answer of a run.
 *
 * @param name a stable id in lower case, with hyphens
 * @param where the services and variants that it concerns, in words; empty for all
 * @param text whole sentences: what the model does, and what a real system would do
 * @param page of the manual, with the section
 */
@Json(name = "limit", value = "A limit of the model that could change the answer.")
public record ModelLimit(
        @Json("A stable id, such as no-time-slices.") String name,

        @Json("The services and variants that it concerns; empty for all.")
        String where,

        @Json("What the model does, and what a real system would do.")
        String text,

        @Json("The page of the manual that lists it.") String page) {

    /** Returns true if it says that a protocol is only an example, whose values must not be ranked. */
    public boolean concernsExample() {
        return name.startsWith("example-");
    }
}
