/** The chaos scenarios that kill Python bots and calculation workers. They run the processes of the demo, and need no Docker. */
@NullMarked
package io.lockstep.chaostests.python;

import org.jspecify.annotations.NullMarked;
