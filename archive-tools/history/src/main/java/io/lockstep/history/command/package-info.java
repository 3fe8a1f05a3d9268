/** {@code ./lockstep data download}, {@code list} and {@code import}. */
@NullMarked
package io.lockstep.history.command;

import org.jspecify.annotations.NullMarked;
