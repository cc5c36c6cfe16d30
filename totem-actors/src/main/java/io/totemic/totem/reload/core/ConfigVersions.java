/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code config_version} of each member. As in Corosync, a node is outdated if it has a version, and a member of
 * its first ring with others has a higher one. A message is type u8 = 7, whether a new ring is its cause u8, and the
 * version u64, little-endian.
 *
 * <p>Not thread-safe; called only by the actor of reloads.
 */
public final class ConfigVersions {
    private static final byte TYPE = 7;
    private static final int BYTES = 2 + Long.BYTES;

    private final TreeMap<NodeId, Long> versions = new TreeMap<>();
    private long own;
    private boolean hasRing;
    private boolean hasMetOthers;
    private boolean isFirstMeeting;
    private long highest;

    /** For a node that starts with this version. */
    public ConfigVersions(final long own) {
        this.own = own;
    }

    /** A ring was synchronised. Returns what to tell its members. */
    public Optional<byte[]> onRing(final RegularConfiguration ring) {
        hasRing = true;
        isFirstMeeting = !hasMetOthers;
        hasMetOthers |= ring.members().size() > 1;
        ring.joined().forEach(node -> versions.put(node, 0L));
        ring.members().forEach(node -> versions.putIfAbsent(node, 0L));
        return own == 0 ? Optional.empty() : message(true);
    }

    /** This node has reloaded its file. Returns what to tell the members. */
    public Optional<byte[]> onReloaded(final long version) {
        final boolean isChanged = version != own;
        own = version;
        return isChanged && hasRing ? message(false) : Optional.empty();
    }

    private Optional<byte[]> message(final boolean isForRing) {
        final ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.order(ByteOrder.LITTLE_ENDIAN)
                .put(TYPE)
                .put((byte) (isForRing ? 1 : 0))
                .putLong(own);
        return Optional.of(bytes.array());
    }

    /** Takes a message of the service. Returns false if it is about something else. */
    public boolean onMessage(final NodeId sender, final byte[] body) {
        if (body.length != BYTES || body[0] != TYPE) {
            return false;
        }
        final long version =
                ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getLong(2);
        versions.put(sender, version);
        if (isFirstMeeting && body[1] != 0 && own != 0 && Long.compareUnsigned(version, own) > 0) {
            isFirstMeeting = false;
            highest = version;
        }
        return true;
    }

    /** The version that outdates this node's, once. */
    public OptionalLong pollHigher() {
        final long found = highest;
        highest = 0;
        return found == 0 ? OptionalLong.empty() : OptionalLong.of(found);
    }

    /** The last version of each node that has been a member; 0 if it has told none. */
    public SortedMap<NodeId, Long> versions() {
        return new TreeMap<>(versions);
    }
}
