/** The decoder that turns the inputs and outputs of an engine into events. */
@NullMarked
package io.lockstep.events.decode;

import org.jspecify.annotations.NullMarked;
