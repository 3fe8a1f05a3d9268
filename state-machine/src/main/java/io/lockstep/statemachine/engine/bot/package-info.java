/** Bots: portfolio strategies whose code runs in another process, and whose decisions enter through the log. */
@NullMarked
package io.lockstep.statemachine.engine.bot;

import org.jspecify.annotations.NullMarked;
