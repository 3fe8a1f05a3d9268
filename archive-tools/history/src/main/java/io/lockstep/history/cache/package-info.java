/** The local cache of candles, trades and funding rates: its layout on disk, and how it is written and read. */
@NullMarked
package io.lockstep.history.cache;

import org.jspecify.annotations.NullMarked;
