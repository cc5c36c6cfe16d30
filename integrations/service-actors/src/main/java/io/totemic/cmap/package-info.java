/**
 * The configuration map of a node: {@code CmapActor} owns it, {@code Cmap} has its messages. It is local to the node.
 */
package io.totemic.cmap;
