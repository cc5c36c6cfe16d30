/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.client.wire.Call;
import java.util.HashSet;
import java.util.Set;

/** Whose a session is, and which of their rights it has used. Part of the actor. */
final class SessionOwner {
    private final String name;

    /** Prefixes and not names, so that the token file bounds their number. */
    private final Set<Call.Access> used = new HashSet<>();

    private Rights checked;
    private boolean isRevoked;

    SessionOwner(final Rights rights) {
        name = rights.name();
        checked = rights;
    }

    /**
     * Whether the session takes this call, which the rights allow. Once a right that the session has used is gone, its
     * client may only give up what it has. The session does not end at once, because the client may still have a lease.
     */
    boolean admits(final Call call, final Rights rights) {
        if (!rights.name().equals(name)) {
            return false;
        }
        if (!rights.equals(checked)) {
            checked = rights;
            isRevoked |= !used.stream().allMatch(rights::allow);
        }
        if (isRevoked) {
            return call instanceof Call.Release || call instanceof Call.CloseSession;
        }
        call.access().flatMap(rights::grantOf).ifPresent(used::add);
        return true;
    }
}
