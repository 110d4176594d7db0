/**
 * The parts around protocols and policies, shared by the simulator, live processes and tests. Each of these implements
 * the small interface {@link dev.drydock.engine.World}, which provides time, timers and random numbers.
 * {@link dev.drydock.engine.Life} says whether a process can act.
 */
package dev.drydock.engine;
