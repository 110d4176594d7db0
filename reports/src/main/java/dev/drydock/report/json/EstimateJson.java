package dev.drydock.report.json;

import dev.drydock.record.Estimate;
import dev.drydock.record.Json;

/** An estimate in the JSON of results and of placements. */
@Json(name = "estimate", value = "An estimate with its confidence interval.")
public record EstimateJson(
        double value,
        double low,
        double high,
        @Json("Level of the interval, such as 0.95.") double confidence) {
    public static EstimateJson of(Estimate estimate) {
        return new EstimateJson(estimate.value(), estimate.low(), estimate.high(), estimate.confidence());
    }
}
