/** The files of {@code --report}: self-contained HTML pages, whose templates are in {@code src/main/jte}, and CSV tables. */
@NullMarked
package io.lockstep.backtest.page;

import org.jspecify.annotations.NullMarked;
