/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.KeyStatus.MemberKeys;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import io.totemic.totem.keys.core.KeyMessage.Offered;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the members of a ring without encryption turn it on, without losing one of them.
 *
 * <p>A node whose file asks for encryption accepts frames that are sealed with its key, and offers the id of that key.
 * It wants encryption once a reload is applied, once a node that encrypts has proved to have the same key, or once all
 * members offer that key and one of them wants it. When all members want it, each seals from that place in the order
 * on. {@link KeyAgreement} then takes over, and refuses unencrypted frames when all members seal.
 *
 * <p>Each member tells only its own stage, also when a ring is synchronised, so any later ring continues the change.
 *
 * <p>Not thread-safe; called only by its actor.
 */
public final class EncryptionAgreement implements KeyCore {

    /** Why a node without encryption changes no key. */
    public static final String NOT_ENCRYPTED = "frames are not encrypted (totem.secauth: off)";

    private final NodeId self;
    private final TreeMap<NodeId, Offered> offers = new TreeMap<>();
    private final TreeMap<NodeId, MemberKeys> sealing = new TreeMap<>();
    private NodeSet configured;
    private RegularConfiguration ring;
    private boolean isSynchronised;
    private Offered own = Offered.NOTHING;
    private Offered told = Offered.NOTHING;
    private KeyCore next = this;

    /** The agreement of a node before its first ring. */
    public EncryptionAgreement(final NodeId self, final NodeSet configured) {
        this.self = self;
        this.configured = configured;
    }

    /**
     * The file of this node asks for encryption with this key.
     *
     * @param isWanted whether a reload has applied that file
     * @return whether the key is new; then it must replace the one before, before the effects are applied
     */
    public boolean onOffer(final int keyId, final int suite, final boolean isWanted, final Effects<KeyEffect> out) {
        final boolean isNew = !own.hasKeyOf(new Offered(keyId, suite, isWanted));
        own = new Offered(keyId, suite, isWanted || (!isNew && own.isWanted()));
        if (isNew) {
            out.add(new KeyEffect.Close(configured));
            out.add(new KeyEffect.Log(
                    false, "loaded key " + ClusterKey.idText(keyId) + ", frames are not encrypted yet"));
        }
        tell(out);
        return isNew;
    }

    /** The file of this node no longer asks for encryption. */
    public void onWithdraw(final Effects<KeyEffect> out) {
        own = Offered.NOTHING;
        out.add(new KeyEffect.Close(configured));
        tell(out);
    }

    @Override
    public KeyState state() {
        return KeyState.NONE;
    }

    @Override
    public KeyStatus status() {
        return KeyStatus.CLEAR;
    }

    @Override
    public KeyCore next() {
        return next;
    }

    @Override
    public void onNodes(final NodeSet newConfigured) {
        configured = newConfigured;
    }

    @Override
    public void onRing(final RegularConfiguration newRing, final Effects<KeyEffect> out) {
        ring = newRing;
        isSynchronised = false;
        // A node that encrypts and is no member would be heard without hearing, and disturb this ring for ever.
        out.add(new KeyEffect.Mix(ring.members()));
        out.add(new KeyEffect.Close(configured.minus(ring.members())));
        told = own;
        out.add(new KeyEffect.Contribute(
                ring.ringId(), told.equals(Offered.NOTHING) ? new byte[0] : KeyCodec.encode(told)));
    }

    @Override
    public void onSuspended() {
        isSynchronised = false;
    }

    @Override
    public void onSynchronised(final SortedMap<NodeId, byte[]> contributions, final Effects<KeyEffect> out) {
        offers.clear();
        sealing.clear();
        contributions.forEach(this::note);
        isSynchronised = true;
        tell(out);
        advance(out);
    }

    @Override
    public void onMessage(final NodeId sender, final byte[] body, final Effects<KeyEffect> out) {
        note(sender, body);
        advance(out);
    }

    @Override
    public void onPeerReported(final NodeId peer, final KeyState received, final Effects<KeyEffect> out) {
        if (own.keyId() != 0 && received.active() == own.keyId() && !own.isWanted()) {
            out.add(new KeyEffect.Log(
                    false,
                    "node " + peer + " encrypts with key " + ClusterKey.idText(own.keyId())
                            + ", so this node follows as soon as all members of its ring have that key"));
            want(out);
        }
    }

    @Override
    public Optional<String> onLoad(final int keyId, final Effects<KeyEffect> out) {
        return Optional.of(NOT_ENCRYPTED);
    }

    @Override
    public void onActivateWanted(final int keyId, final int ticket, final Effects<KeyEffect> out) {
        out.add(new KeyEffect.Answer(ticket, new KeyChange.Refused(NOT_ENCRYPTED)));
    }

    @Override
    public void onRetireWanted(final int keyId, final int ticket, final Effects<KeyEffect> out) {
        out.add(new KeyEffect.Answer(ticket, new KeyChange.Refused(NOT_ENCRYPTED)));
    }

    private void note(final NodeId member, final byte[] body) {
        final KeyMessage message = KeyCodec.decode(body);
        if (message instanceof Offered offered) {
            offers.put(member, offered);
        } else if (message instanceof KeyMessage.Told received) {
            sealing.put(member, received.keys());
        }
    }

    /** Only on a synchronised ring: one that is being formed may have members without the key. */
    private void advance(final Effects<KeyEffect> out) {
        if (!isSynchronised || own.keyId() == 0) {
            return;
        }
        int wanting = 0;
        for (final NodeId member : ring.members()) {
            final Offered offer = offerOf(member);
            if (!offer.hasKeyOf(own)) {
                return;
            }
            wanting += offer.isWanted() ? 1 : 0;
        }
        out.add(new KeyEffect.Invite(ring.members().minus(self), own.keyId()));
        if (wanting == ring.members().size()) {
            next = KeyAgreement.turnedOn(self, configured, own.keyId(), ring, sealing, out);
        } else if (wanting > 0) {
            want(out);
        }
    }

    /** A member that seals is heard, so it has the suite of this node. */
    private Offered offerOf(final NodeId member) {
        final MemberKeys keys = sealing.get(member);
        return keys == null
                ? offers.getOrDefault(member, Offered.NOTHING)
                : new Offered(keys.state().active(), own.suite(), true);
    }

    private void want(final Effects<KeyEffect> out) {
        own = new Offered(own.keyId(), own.suite(), true);
        tell(out);
    }

    private void tell(final Effects<KeyEffect> out) {
        if (isSynchronised && !own.equals(told)) {
            told = own;
            out.add(new KeyEffect.Submit(KeyCodec.encode(own), Guarantee.AGREED));
        }
    }
}
