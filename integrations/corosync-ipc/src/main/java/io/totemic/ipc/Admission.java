/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapType;
import io.totemic.ipc.linux.ClientSocket;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides which programs may connect: those of root, of the user that the node runs as, and of the users and groups for
 * which a key below {@code uidgid.} has the value 1, in the configuration or set at run time. Source: corosync.conf(5),
 * uidgid.
 */
final class Admission {

    /** Prefix of the keys whose changes must be reported to {@link #onChange}. */
    static final String KEYS = "uidgid.";

    private final Set<String> admitted = new HashSet<>();
    private final int ownUser;

    Admission(final int ownUser) {
        this.ownUser = ownUser;
    }

    /** A key below {@link #KEYS} has changed. */
    void onChange(final CmapChange change) {
        final boolean isAdmitted = change.value() != null
                && change.value().type() == CmapType.U8
                && change.value().integer() == 1;
        if (isAdmitted) {
            admitted.add(change.key());
        } else {
            admitted.remove(change.key());
        }
    }

    /** Whether a program may connect. */
    boolean isAdmitted(final ClientSocket.Peer peer) {
        return peer.uid() == 0
                || peer.gid() == 0
                || peer.uid() == ownUser
                || admitted.contains("uidgid.uid." + peer.uid())
                || admitted.contains("uidgid.config.uid." + peer.uid())
                || admitted.contains("uidgid.gid." + peer.gid())
                || admitted.contains("uidgid.config.gid." + peer.gid());
    }
}
