/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.SessionCall;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Whose a session is, and which of their rights it has used. Part of the actor. */
final class SessionOwner {
    /** A call has the rights of the moment of its arrival, and may wait while later calls with newer rights pass it. */
    private static final long WITHDRAWN_AFTER_NS = TimeUnit.SECONDS.toNanos(3);

    private final String name;

    /** Prefixes and not names, so that the token file bounds their number. */
    private final Set<Call.Access> used = new HashSet<>();

    /** Since when each call has lacked a right that the session has used; empty if the last one had them all. */
    private OptionalLong lackingSinceNs = OptionalLong.empty();

    private boolean isRevoked;

    SessionOwner(final Rights rights) {
        name = rights.name();
    }

    /** The session has used this right, which is granted, on an earlier node. */
    void onUsed(final Call.Access access, final Rights rights) {
        rights.grantOf(access).ifPresent(used::add);
    }

    /** Whether the session has ended for this token, because a right that it has used is gone. */
    boolean isRevokedFor(final Rights rights) {
        return isRevoked && rights.name().equals(name);
    }

    /**
     * Whether the session takes this call, which the rights allow. Once a right that the session has used is gone, its
     * client may only give up what it has. The session does not end at once, because the client may still have a lease.
     */
    boolean admits(final Call call, final Rights rights, final long nowNs) {
        if (!rights.name().equals(name)) {
            return false;
        }
        if (used.stream().allMatch(rights::allow)) {
            lackingSinceNs = OptionalLong.empty();
        } else if (lackingSinceNs.isEmpty()) {
            lackingSinceNs = OptionalLong.of(nowNs);
        } else {
            isRevoked |= nowNs - lackingSinceNs.getAsLong() >= WITHDRAWN_AFTER_NS;
        }
        if (isRevoked) {
            return call instanceof LockCall.Release || call instanceof SessionCall.CloseSession;
        }
        call.access().flatMap(rights::grantOf).ifPresent(used::add);
        return true;
    }
}
