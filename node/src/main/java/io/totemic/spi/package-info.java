/** What services and tools use of a node beside its API. Internal: start at {@link io.totemic.spi.NodeServices}. */
package io.totemic.spi;
