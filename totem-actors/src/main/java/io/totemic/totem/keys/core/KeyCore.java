/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.message.KeyState;
import java.util.Optional;
import java.util.SortedMap;

/** What decides on the keys of a node: {@link EncryptionAgreement} until it encrypts, and then {@link KeyAgreement}. */
public sealed interface KeyCore permits EncryptionAgreement, KeyAgreement {

    /** The key state of this node. */
    KeyState state();

    /** What this node knows of the keys of all nodes. */
    KeyStatus status();

    /** The core for the next input. To be asked after each one. */
    KeyCore next();

    /** The nodelist was reloaded. */
    void onNodes(NodeSet configured);

    /** A ring was installed. */
    void onRing(RegularConfiguration ring, Effects<KeyEffect> out);

    /** The node has entered GATHER. */
    void onSuspended();

    /** All members have announced their keys. */
    void onSynchronised(SortedMap<NodeId, byte[]> contributions, Effects<KeyEffect> out);

    /** A message of {@code sender}, at its place in the order. */
    void onMessage(NodeId sender, byte[] body, Effects<KeyEffect> out);

    /** A running peer has reported its key state in an answer to a challenge, which has no place in the order. */
    void onPeerReported(NodeId peer, KeyState received, Effects<KeyEffect> out);

    /**
     * An operator gives this node a second key. If it is not refused, frames that are sealed with it must be accepted
     * before the effects are applied.
     *
     * @return why it is not loaded, empty if it is
     */
    Optional<String> onLoad(int keyId, Effects<KeyEffect> out);

    /** An operator wants all members to seal with this key. */
    void onActivateWanted(int keyId, int ticket, Effects<KeyEffect> out);

    /** An operator wants all members to drop this key. */
    void onRetireWanted(int keyId, int ticket, Effects<KeyEffect> out);
}
