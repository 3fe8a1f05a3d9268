/** The registry of exchanges and their markets, through which every process finds its venue adapters. */
@NullMarked
package io.lockstep.codecs.venue;

import org.jspecify.annotations.NullMarked;
