/**
 * A replicated map beside jgroups-raft; the entry is {@link io.totemic.benchmarks.maps.CompareMapsCommand}. Both run in
 * three JVMs with the same flags, on loopback addresses and in the clear. The same clients run inside these JVMs, and
 * check every answer against what the clients of all three have seen.
 */
package io.totemic.benchmarks.maps;
