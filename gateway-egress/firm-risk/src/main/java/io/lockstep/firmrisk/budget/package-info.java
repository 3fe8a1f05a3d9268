/** Divides the firm's limits into budgets for its cells. No socket, thread or clock inside, so the simulator runs it. */
@NullMarked
package io.lockstep.firmrisk.budget;

import org.jspecify.annotations.NullMarked;
