/**
 * Compares a running engine with one that was restored from its snapshot. The engine's own tests and the simulation both use it, so it
 * cannot depend on the engine, and reads it by reflection.
 */
@NullMarked
package io.lockstep.services.restore;

import org.jspecify.annotations.NullMarked;
