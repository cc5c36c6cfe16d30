/** What the benchmarks share: their nodes, medians and tables. */
package io.totemic.benchmarks.harness;
