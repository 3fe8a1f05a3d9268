/** Real servers as child processes on loopback, and other helpers for tests, chaos runs and benchmarks. */
@NullMarked
package io.lockstep.services;

import org.jspecify.annotations.NullMarked;
