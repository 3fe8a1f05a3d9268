/** Command-line options that several commands share. */
@NullMarked
package io.lockstep.process.options;

import org.jspecify.annotations.NullMarked;
