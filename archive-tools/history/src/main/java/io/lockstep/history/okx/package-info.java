/** History from the REST API of OKX. */
@NullMarked
package io.lockstep.history.okx;

import org.jspecify.annotations.NullMarked;
