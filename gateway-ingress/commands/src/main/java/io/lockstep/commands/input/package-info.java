/** Encodes validated commands as log inputs. */
@NullMarked
package io.lockstep.commands.input;

import org.jspecify.annotations.NullMarked;
