/** The events of a cell: immutable records in user units, derived from its log. */
@NullMarked
package io.lockstep.events;

import org.jspecify.annotations.NullMarked;
