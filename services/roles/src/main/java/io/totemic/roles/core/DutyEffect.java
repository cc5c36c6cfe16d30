/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

/** What {@link Duties} asks its actor to do. */
public sealed interface DutyEffect {

    /** The methods of the listener. */
    enum Method {
        STANDBY,
        ACTIVE,
        RELEASED
    }

    /** Request this lock. A node has at most one request for each workload. */
    record Request(Seat seat) implements DutyEffect {}

    /** Release the lock, or withdraw the request. */
    record Release(String workload) implements DutyEffect {}

    /** Call the listener, and report when it has returned. */
    record Call(String workload, Method method) implements DutyEffect {}

    /** Hide the token from the application. */
    record Revoke(String workload) implements DutyEffect {}

    /** Log that a call of the listener has not returned in time. */
    record Overdue(String workload, Method method) implements DutyEffect {}
}
