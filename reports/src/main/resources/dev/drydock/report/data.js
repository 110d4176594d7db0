/* Restores the data of the charts from their short form. Times become nanoseconds, as everywhere else. */
const STATES = ['UP', 'LEARNER', 'FOLLOWER', 'PRE_CANDIDATE', 'CANDIDATE', 'LEADER', 'PAUSED', 'DOWN', 'STALE', 'UNLISTED'];
const MILLI = 1e6;
const MICRO = 1e3;
/** The distance from 100 % halves in this many points of a latency curve. */
const STEPS_PER_HALVING = 5;

/** Adds up steps. */
function sums(steps) {
  let sum = 0;
  return steps.map(step => { sum += step; return sum; });
}

function restoredLane(lane, endNanos) {
  const [from, terms] = [sums(lane.from || []), sums(lane.terms || [])];
  const until = i => (i + 1 < from.length ? from[i + 1] * MICRO : endNanos);
  return {
    node: lane.node, remarks: lane.remarks || [],
    segments: from.map((at, i) => [at * MICRO, until(i), STATES[lane.states[i]], terms[i]]),
  };
}

/**
 * Rows of the start of an interval, its counts of outcomes, its latencies (median, 99th percentile, maximum), and what
 * held up the slowest operation; then the refused compare-and-sets.
 */
function restoredSeries(series) {
  if (!series) {
    return [];
  }
  const at = (column, i) => (column ? column[i] : 0);
  return series.p50.map((median, i) => [
    i * series.every, at(series.ok, i), at(series.failed, i), at(series.unknown, i),
    median * MILLI, series.p99[i] * MILLI, series.max[i] * MILLI,
    at(series.delay, i) > 0 ? series.delays[series.delay[i] - 1] : '', at(series.refused, i),
  ]);
}

function restoredTrial(trial) {
  return Object.assign({ again: '', broken: [], moments: [], remarks: [], faults: [], replicas: [] }, trial, {
    lanes: (trial.lanes || []).map(lane => restoredLane(lane, trial.endNanos)),
    series: restoredSeries(trial.series),
  });
}

/** Applies a function to each value of an object. */
function mapped(object, change) {
  return Object.fromEntries(Object.entries(object || {}).map(([key, value]) => [key, change(value)]));
}

function restoredVariant(variant) {
  return {
    label: variant.label || '',
    trials: (variant.trials || []).map(restoredTrial),
    percentiles: mapped(variant.percentiles, curve => curve.map(
      (millis, i) => [100 * (1 - Math.pow(2, -i / STEPS_PER_HALVING)), millis * MILLI])),
    spreads: mapped(variant.spreads, rows => rows.map(
      ([percentile, ...mean]) => [percentile, ...mean.map(millis => millis * MILLI)])),
  };
}

Object.assign(data, { places: data.places || {}, distributions: data.distributions || [], variants: data.variants.map(restoredVariant) });
