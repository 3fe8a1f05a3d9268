/** A result as one web page that needs nothing else: no script, no file, no connection. */
@NullMarked
package io.lockstep.backtest.page;

import org.jspecify.annotations.NullMarked;
