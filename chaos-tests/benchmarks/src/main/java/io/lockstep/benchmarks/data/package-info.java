/** {@code bench data} and {@code feed}: parsing of market data files and of live messages. */
@NullMarked
package io.lockstep.benchmarks.data;

import org.jspecify.annotations.NullMarked;
