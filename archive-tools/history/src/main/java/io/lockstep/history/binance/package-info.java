/** History from Binance: its public archive, and the REST APIs of spot and USD-M. */
@NullMarked
package io.lockstep.history.binance;

import org.jspecify.annotations.NullMarked;
