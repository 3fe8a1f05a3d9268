/** Configures the text or JSON log of a process. */
@NullMarked
package io.lockstep.process.logging;

import org.jspecify.annotations.NullMarked;
