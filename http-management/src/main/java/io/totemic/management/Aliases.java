/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.protocol.ClusterId;
import io.totemic.spi.StateTypes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Stand in for the names that a viewer may not see, where leaving them out would silence an alert. They are keyed with
 * the identity of the cluster, so all nodes give the same ones, and strangers cannot try out guesses. For one thread.
 */
final class Aliases {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SHOWN_BYTES = 8;
    private static final long KEY_WITHOUT_IDENTITY = new SecureRandom().nextLong();

    /** The labels of metrics whose values Totemic or its operator has chosen. Any other label gets an alias. */
    private static final Set<String> OWN_LABELS =
            Set.of("node", "link", "state", "symptom", "cause", "kind", "outcome", "status", "call", "position");

    private final Viewer viewer;
    private final ClusterId cluster;
    private Mac mac;

    Aliases(final Viewer viewer, final ClusterView view) {
        this.viewer = viewer;
        cluster = view.quorum().roster().cluster();
    }

    /** The group itself, or its kind with an alias, as in {@code totemic.queue/#5d41402abc4b2a76}. */
    String ofGroup(final String group) {
        return viewer.sees(group) || StateTypes.isDefault(group)
                ? group
                : StateTypes.kindOf(group).prefix() + aliasOf(group);
    }

    /** The value to show for a label of a metric. */
    String ofLabel(final String label, final String value) {
        if (viewer.seesAll() || OWN_LABELS.contains(label) || value.isEmpty()) {
            return value;
        }
        if (label.equals("group")) {
            return ofGroup(value);
        }
        return label.equals("election") && viewer.rights().mayRead(value) ? value : aliasOf(label + " " + value);
    }

    private String aliasOf(final String name) {
        if (mac == null) {
            mac = keyedWith(cluster.equals(ClusterId.NONE) ? KEY_WITHOUT_IDENTITY : cluster.bits());
        }
        return "#" + HexFormat.of().formatHex(mac.doFinal(name.getBytes(StandardCharsets.UTF_8)), 0, SHOWN_BYTES);
    }

    private static Mac keyedWith(final long key) {
        try {
            final Mac keyed = Mac.getInstance(ALGORITHM);
            keyed.init(new SecretKeySpec(
                    ByteBuffer.allocate(Long.BYTES).putLong(key).array(), ALGORITHM));
            return keyed;
        } catch (final GeneralSecurityException impossible) {
            throw new IllegalStateException("each JDK has " + ALGORITHM, impossible);
        }
    }
}
