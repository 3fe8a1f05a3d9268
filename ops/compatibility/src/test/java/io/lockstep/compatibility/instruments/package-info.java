/** Trades every entry of the exchanges' instrument lists, with the real feed, engine, gateway and paper venue. */
@NullMarked
package io.lockstep.compatibility.instruments;

import org.jspecify.annotations.NullMarked;
