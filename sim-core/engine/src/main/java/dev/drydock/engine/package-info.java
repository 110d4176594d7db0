/**
 * The parts around protocols and policies, shared by the simulator, live processes and tests. Each of these implements
 * the small interface {@link dev.drydock.engine.World}, which provides time, timers and random numbers.
 */
package dev.drydock.engine;
