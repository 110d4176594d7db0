package dev.drydock.scenario.run;

/**
 * What a comparison ranks, as the options of {@code drydock compare} say it.
 *
 * @param by a swept key; null for the policies or the protocols
 * @param policies such as {@code random,power-of-d{d: 3}}, which replace those of the scenario; null to keep them
 * @param measure to rank by; null for the tail latency
 * @param baseline a policy or protocol with which all others are compared too; null for none
 * @param withReferences whether to add the reference policies random and clairvoyant
 * @param trials of each variant if the scenario has only one, which cannot show whether differences are random
 */
public record ComparisonChoices(
        String by, String policies, String measure, String baseline, boolean withReferences, int trials) {
    /** What {@code drydock compare} does without options. */
    public static final ComparisonChoices USUAL = new ComparisonChoices(null, null, null, null, true, 20);
}
