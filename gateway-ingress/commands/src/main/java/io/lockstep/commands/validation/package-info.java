/** Resolves names, parses units, and checks commands before they are sent. */
@NullMarked
package io.lockstep.commands.validation;

import org.jspecify.annotations.NullMarked;
