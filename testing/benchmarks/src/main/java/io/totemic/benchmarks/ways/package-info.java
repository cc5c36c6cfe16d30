/** Times each service through each way in: a node, an actor, the Java client, Python and the command. */
package io.totemic.benchmarks.ways;
