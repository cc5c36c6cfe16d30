/** Wires the protocol actors into a node, starts it, and answers for it behind the API in {@code io.totemic}. */
package io.totemic.node;
