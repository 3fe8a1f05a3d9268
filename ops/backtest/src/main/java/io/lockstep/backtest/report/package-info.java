/** Results for people, scripts and spreadsheets. */
@NullMarked
package io.lockstep.backtest.report;

import org.jspecify.annotations.NullMarked;
