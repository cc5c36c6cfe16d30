/** The part of the votequorum actor that keeps the quorum lease. */
package io.totemic.quorum.lease;
