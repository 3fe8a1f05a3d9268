/** The pool of Python workers that run the calculations of Java strategies, live and in backtests. */
@NullMarked
package io.lockstep.python.calc;

import org.jspecify.annotations.NullMarked;
