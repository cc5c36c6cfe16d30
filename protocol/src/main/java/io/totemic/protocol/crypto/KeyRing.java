/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.crypto;

import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.codec.ChecksummedFrames;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameProtection;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The keys of one node: one or two. Frames are sealed with the active key or with the key specified in the envelope,
 * and opened with either. Frame keys are derived from each cluster key separately. Counters therefore continue across a
 * key change, and no pair of key and nonce occurs twice.
 *
 * <p>The ring of a node that starts without encryption has no active key until encryption is turned on. Key id 0 stands
 * for its unencrypted frames. Not thread-safe.
 */
public final class KeyRing implements FrameProtection {

    /** Maximum number of keys of a node. */
    public static final int LIVE_MAX = 2;

    private record LiveKey(int keyId, ClusterKey secret, EncryptedFrames frames) {}

    private final int self;
    private CipherSuite suite;
    private CryptoModel model;
    private final int maxLength;
    private final List<LiveKey> live = new ArrayList<>();

    /** Null while frames are sent unencrypted. */
    private LiveKey active;

    /** Null unless unencrypted frames are accepted. */
    private ChecksummedFrames unencrypted;

    /**
     * Creates the key ring of one node. The first key is active.
     *
     * @param self id of the node
     * @param keys one or two keys with different ids
     * @param maxLength maximum length of an envelope with its frame, in bytes
     */
    public KeyRing(
            final int self,
            final List<ClusterKey> keys,
            final CipherSuite suite,
            final CryptoModel model,
            final int maxLength) {
        Invariants.check(!keys.isEmpty(), "a key ring needs a key");
        this.self = self;
        this.suite = suite;
        this.model = model;
        this.maxLength = maxLength;
        keys.forEach(this::load);
        active = live.get(0);
    }

    private KeyRing(final int self, final int maxLength) {
        this.self = self;
        this.maxLength = maxLength;
        unencrypted = new ChecksummedFrames(maxLength);
    }

    /** A ring without keys, which sends and accepts unencrypted frames. */
    public static KeyRing unencrypted(final int self, final int maxLength) {
        return new KeyRing(self, maxLength);
    }

    /** Makes this the only key of a ring that has no active one. Frames are still sent unencrypted. */
    public void offer(final ClusterKey key, final CipherSuite newSuite, final CryptoModel newModel) {
        withdraw();
        suite = newSuite;
        model = newModel;
        load(key);
    }

    /** Removes the key of a ring that has no active one. */
    public void withdraw() {
        Invariants.check(active == null, "a key that seals frames cannot be withdrawn");
        live.clear();
    }

    /** Opens no unencrypted frame from here on. */
    public void refuseUnencrypted() {
        Invariants.check(active != null, "a node that sends unencrypted frames cannot refuse them");
        unencrypted = null;
    }

    boolean acceptsUnencrypted() {
        return unencrypted != null;
    }

    boolean has(final int keyId) {
        return find(keyId) != null;
    }

    /** Adds a key, with which frames can be opened from here on. */
    public void load(final ClusterKey key) {
        Invariants.check(
                live.size() < LIVE_MAX && find(key.keyId()) == null,
                "%s cannot be added to the keys %s",
                key,
                liveIds());
        live.add(new LiveKey(key.keyId(), key, new EncryptedFrames(self, key, suite, model, maxLength)));
    }

    /** Makes a loaded key the one that frames are sealed with by default. */
    public void activate(final int keyId) {
        active = loaded(keyId);
    }

    /** Removes a key other than the active one. Its frames can no longer be opened. */
    public void retire(final int keyId) {
        Invariants.check(keyId != keyId(), "the active key %s cannot be dropped", ClusterKey.idText(keyId));
        live.remove(loaded(keyId));
    }

    /** Ids of the keys, in the order in which they were loaded. */
    public List<Integer> liveIds() {
        return live.stream().map(LiveKey::keyId).toList();
    }

    /** Fills {@code output} with bytes that only an owner of this loaded key can derive from {@code purpose}. */
    void derive(final int keyId, final Hkdf hkdf, final byte[] purpose, final byte[] output) {
        loaded(keyId).secret.derive(hkdf, purpose, output);
    }

    @Override
    public int suite() {
        return suiteOf(keyId());
    }

    @Override
    public int suiteOf(final int keyId) {
        return keyId == 0 ? EnvelopeCodec.SUITE_CLEAR : suite.id();
    }

    @Override
    public int keyId() {
        return active == null ? 0 : active.keyId;
    }

    @Override
    public boolean opens(final int frameSuite, final int keyId) {
        return (keyId == 0 ? acceptsUnencrypted() : has(keyId)) && frameSuite == suiteOf(keyId);
    }

    @Override
    public void seal(final MutableDirectBuffer buffer, final int offset, final int frameLength, final int target) {
        final int keyId = EnvelopeCodec.keyId(buffer, offset);
        if (keyId == 0 && active == null) {
            unencrypted.seal(buffer, offset, frameLength, target);
        } else {
            loaded(keyId).frames.seal(buffer, offset, frameLength, target);
        }
    }

    @Override
    public boolean open(final DirectBuffer buffer, final int offset, final int length, final DirectBuffer frame) {
        final int keyId = EnvelopeCodec.keyId(buffer, offset);
        if (keyId == 0) {
            return acceptsUnencrypted() && unencrypted.open(buffer, offset, length, frame);
        }
        final LiveKey key = find(keyId);
        return key != null && key.frames.open(buffer, offset, length, frame);
    }

    private LiveKey loaded(final int keyId) {
        final LiveKey key = find(keyId);
        if (key == null) {
            // Not Invariants.check, whose argument would be formatted for each frame that is sent.
            throw new InvariantViolation("key " + ClusterKey.idText(keyId) + " is not loaded");
        }
        return key;
    }

    private LiveKey find(final int keyId) {
        for (int i = 0; i < live.size(); i++) {
            if (live.get(i).keyId == keyId) {
                return live.get(i);
            }
        }
        return null;
    }
}
