/** The Java end of the bridge to Python bots. Backtests and live hosts use the same {@linkplain io.lockstep.python.Protocol protocol}. */
@NullMarked
package io.lockstep.python;

import org.jspecify.annotations.NullMarked;
