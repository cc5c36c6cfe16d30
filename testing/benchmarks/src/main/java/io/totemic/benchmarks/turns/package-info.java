/**
 * Compares systems on a host whose speed varies. Start at {@code Turns}: it takes a {@code Side} for each system, and
 * returns {@code Samples}, which a {@code RivalTable} shows.
 */
package io.totemic.benchmarks.turns;
