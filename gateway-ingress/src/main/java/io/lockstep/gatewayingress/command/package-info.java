/**
 * The command line for operators. It binds arguments and cell.conf to the records of {@code io.lockstep.commands}, sends them, and
 * prints the responses.
 */
@NullMarked
package io.lockstep.gatewayingress.command;

import org.jspecify.annotations.NullMarked;
