/** {@code totemic simulate}, {@code histories}, {@code explore}, {@code mutants} and {@code check-trace}. */
package io.totemic.simulation.commands;
