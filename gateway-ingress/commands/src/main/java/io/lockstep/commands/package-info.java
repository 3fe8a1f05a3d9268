/** The commands that an operator can send, in user units. The command line, the API and other interfaces only bind to these records. */
@NullMarked
package io.lockstep.commands;

import org.jspecify.annotations.NullMarked;
