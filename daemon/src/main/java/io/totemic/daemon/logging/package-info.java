/** The log of a node, as section {@code logging} describes it. Start at {@code NodeLogging}. */
package io.totemic.daemon.logging;
