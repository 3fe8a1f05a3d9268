/** Binds flat JSON objects to records. */
@NullMarked
package io.lockstep.commands.json;

import org.jspecify.annotations.NullMarked;
