/** Downloads Bybit's public history. */
@NullMarked
package io.lockstep.history.bybit;

import org.jspecify.annotations.NullMarked;
