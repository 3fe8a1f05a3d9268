package io.lockstep.statemachine.engine.strategy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows a class or method to use {@code double} and {@code float}. Java's floating-point arithmetic and StrictMath are
 * deterministic. Persistent state, prices and quantities remain integers.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface FloatingPoint {}
