/**
 * Simulates trials on Apache Spark.
 *
 * <p>Spark and Drydock have different versions of the same libraries, so they never share a class loader.
 *
 * <ul>
 *   <li>On the driver, {@code cli.run.SparkLoader} loads this package beside Spark, and lets it see Drydock's classes
 *       but not their libraries. {@link dev.drydock.spark.SparkEngine} is the entry point.
 *   <li>On an executor, Spark runs {@code TrialTask}, which must not use Drydock's classes. It unpacks the {@code Bundle}
 *       and loads {@link dev.drydock.spark.TrialWorker} from it, which must not use Spark's. Only bytes pass between them.
 *   <li>{@code spark-submit} starts {@link dev.drydock.spark.Submit}, which loads the command line in the same way.
 * </ul>
 */
package dev.drydock.spark;
