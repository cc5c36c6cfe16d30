/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.core;

/** What {@link SessionFsm} wants done. */
public sealed interface SessionEffect {

    /** Send a heartbeat after the delay, which the node may hold back for {@code waitNs}. It replaces the last one. */
    record Beat(long delayNs, long waitNs) implements SessionEffect {}

    /** Whether calls can be sent. */
    record Serve(boolean isServing) implements SessionEffect {}

    /** The node cannot give leases, so a gap between them is not the fault of this client. */
    record ExcuseGaps() implements SessionEffect {}

    /** Note what is wrong with the node, and stop looking for a better one: any other will do now. */
    record Blame(String why) implements SessionEffect {}

    /** Ask the other nodes whether they would take the session. */
    record BeginSearch(String why) implements SessionEffect {}

    record EndSearch() implements SessionEffect {}

    /** Call {@link SessionFsm#onRetry} after the delay. */
    record RetryLater(long delayNs, String why) implements SessionEffect {}

    /** Call {@link SessionFsm#onExpiryDue} at this time. */
    record CheckExpiry(long atNs) implements SessionEffect {}

    /** The session is over, with all that it holds. */
    record GiveUp(String why) implements SessionEffect {}
}
