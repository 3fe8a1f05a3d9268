/** A member's metrics, alert log lines, and the watchdog of the engine's thread. */
@NullMarked
package io.lockstep.clusternode.monitoring;

import org.jspecify.annotations.NullMarked;
