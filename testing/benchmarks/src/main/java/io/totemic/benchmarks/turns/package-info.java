/** Measures systems in turn, each alone on the machine, and compares Totemic with the best setting of a peer. */
package io.totemic.benchmarks.turns;
