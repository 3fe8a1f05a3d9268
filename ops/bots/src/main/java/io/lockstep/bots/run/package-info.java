/** The host of a live bot: it follows the log, calls the Python process, and writes its decisions into the log. */
@NullMarked
package io.lockstep.bots.run;

import org.jspecify.annotations.NullMarked;
