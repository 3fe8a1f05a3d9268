/** Faults of the firm's risk service and between cells, checked against the venues' ledgers. */
@NullMarked
package io.lockstep.chaostests.firm;

import org.jspecify.annotations.NullMarked;
