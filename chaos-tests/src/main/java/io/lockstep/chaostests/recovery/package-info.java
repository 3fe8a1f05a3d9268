/** Drills that restore a damaged cell, and the checks of its recovery. */
@NullMarked
package io.lockstep.chaostests.recovery;

import org.jspecify.annotations.NullMarked;
