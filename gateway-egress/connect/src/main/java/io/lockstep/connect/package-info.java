/** The process {@code ./lockstep connect}: its settings, its connectors and its status port. */
@NullMarked
package io.lockstep.connect;

import org.jspecify.annotations.NullMarked;
