/** The API of one node: groups, quorum, keys and replicas. Start at {@link io.totemic.Totemic}. */
package io.totemic;
