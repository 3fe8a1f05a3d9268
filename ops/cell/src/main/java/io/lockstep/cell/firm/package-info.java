/** Several cells on this machine under firm-wide limits, for the demo and for chaos tests. */
@NullMarked
package io.lockstep.cell.firm;

import org.jspecify.annotations.NullMarked;
