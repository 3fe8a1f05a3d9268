/** Measures the simulated worlds with JaCoCo and PIT. Only {@code ./lockstep test --long strength} compiles these classes. */
package io.lockstep.simulation;
