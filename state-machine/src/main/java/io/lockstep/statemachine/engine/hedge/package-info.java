/** The rules of {@code ops/docs/trading/hedging.md}. Start reading at {@link HedgeDesk}. */
@NullMarked
package io.lockstep.statemachine.engine.hedge;

import org.jspecify.annotations.NullMarked;
