/** The reference cell, which has every feature at once, and the checks that judge it as a trader would. */
@NullMarked
package io.lockstep.chaostests.reference;

import org.jspecify.annotations.NullMarked;
