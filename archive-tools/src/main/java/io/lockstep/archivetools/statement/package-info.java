/** Statements: the performance, trades, fees, funding and transfers of a period, from a replay of the log. */
@NullMarked
package io.lockstep.archivetools.statement;

import org.jspecify.annotations.NullMarked;
