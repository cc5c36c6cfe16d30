/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.KeyStatus.MemberKeys;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.message.KeyState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How the nodes of a cluster change the key that they seal with, without losing a frame.
 *
 * <p>A node loads a second key, accepts frames of both from then on, and announces that. An activation is decided where
 * it is delivered: if a member has not loaded the key, nothing changes; otherwise all members seal with it, each from
 * that place in the order on. Retiring a key is a safe message: when it is delivered, every member has received the
 * activation before it, so none seals with the old key.
 *
 * <p>Activations are numbered. Nodes that were apart follow the highest number, or a node that has dropped the key that
 * they seal with. They learn of it when they answer each other's challenges, before they form a ring, or at the latest
 * when the ring is synchronised.
 *
 * <p>Not thread-safe; called only by its actor.
 */
public final class KeyAgreement implements KeyCore {

    private final NodeId self;
    private NodeSet configured;
    private final List<Integer> live = new ArrayList<>();
    private KeyState state;
    private RingId ringId;
    private NodeSet members = NodeSet.EMPTY;
    private boolean isSynchronised;
    private boolean acceptsUnencrypted;
    private long droppedMessages;
    private final TreeMap<NodeId, MemberKeys> known = new TreeMap<>();

    /**
     * The agreement of a node before its first ring.
     *
     * @param found ids of the keys that it has, that of its key file first
     * @param stored the key state that it stored when it last ran
     */
    public KeyAgreement(final NodeId self, final NodeSet configured, final List<Integer> found, final KeyState stored) {
        this.self = self;
        this.configured = configured;
        live.addAll(liveAtStart(found, stored));
        state = live.contains(stored.active())
                ? new KeyState(
                        stored.activation(), stored.active(), live.contains(stored.retired()) ? 0 : stored.retired())
                : new KeyState(0, live.get(0), 0);
    }

    /**
     * The agreement of a node that begins to seal on a synchronised ring, whose members all have this key.
     *
     * @param sealing the members that have told that they seal already
     */
    static KeyAgreement turnedOn(
            final NodeId self,
            final NodeSet configured,
            final int keyId,
            final RegularConfiguration ring,
            final SortedMap<NodeId, MemberKeys> sealing,
            final Effects<KeyEffect> out) {
        final KeyAgreement agreement = new KeyAgreement(self, configured, List.of(keyId), new KeyState(1, keyId, 0));
        agreement.ringId = ring.ringId();
        agreement.members = ring.members();
        agreement.isSynchronised = true;
        agreement.acceptsUnencrypted = true;
        agreement.known.putAll(sealing);
        out.add(new KeyEffect.Activate(keyId));
        out.add(new KeyEffect.Store(agreement.state));
        out.add(new KeyEffect.Log(false, "encryption is turned on, frames are sealed with " + name(keyId)));
        agreement.tell(out);
        return agreement;
    }

    /** The keys from a node's files that it goes on with: all but the one that it retired, if there is another. */
    public static List<Integer> liveAtStart(final List<Integer> found, final KeyState stored) {
        final List<Integer> kept =
                found.stream().filter(keyId -> keyId != stored.retired()).toList();
        return kept.isEmpty() ? found : kept;
    }

    @Override
    public KeyState state() {
        return state;
    }

    @Override
    public void onNodes(final NodeSet newConfigured) {
        configured = newConfigured;
    }

    @Override
    public KeyStatus status() {
        final List<KeyStatus.NodeKeys> nodes = new ArrayList<>();
        for (final NodeId node : configured) {
            final MemberKeys keys = node.equals(self) ? own() : known.get(node);
            nodes.add(new KeyStatus.NodeKeys(node, Optional.ofNullable(keys)));
        }
        return new KeyStatus(true, state, live, nodes);
    }

    @Override
    public KeyCore next() {
        return this;
    }

    @Override
    public void onRing(final RegularConfiguration ring, final Effects<KeyEffect> out) {
        onConfiguration(ring.ringId(), ring.members(), out);
    }

    /** A ring was installed. */
    public void onConfiguration(final RingId newRingId, final NodeSet newMembers, final Effects<KeyEffect> out) {
        ringId = newRingId;
        members = newMembers;
        isSynchronised = false;
        if (acceptsUnencrypted) {
            out.add(new KeyEffect.Mix(members));
        }
        out.add(new KeyEffect.Contribute(newRingId, KeyCodec.encode(new KeyMessage.Told(own()))));
    }

    @Override
    public void onSuspended() {
        isSynchronised = false;
    }

    @Override
    public void onSynchronised(final SortedMap<NodeId, byte[]> contributions, final Effects<KeyEffect> out) {
        known.clear();
        contributions.forEach((member, contribution) -> {
            if (KeyCodec.decode(contribution) instanceof KeyMessage.Told received) {
                known.put(member, received.keys());
            }
        });
        isSynchronised = true;
        final KeyState before = state;
        known.values().forEach(keys -> {
            follow(keys.state(), out);
            dropWith(keys.state(), out);
        });
        notifyIfChanged(before, out);
        refuseUnencryptedIfAllSeal(out);
        final NodeSet behind = membersWithout(keys -> keys.live().contains(state.active()));
        if (!behind.isEmpty() && !acceptsUnencrypted) {
            out.add(new KeyEffect.Log(true, "nodes " + behind + " have not loaded " + name(state.active())));
        }
    }

    @Override
    public void onMessage(final NodeId sender, final byte[] body, final Effects<KeyEffect> out) {
        final KeyMessage message = KeyCodec.decode(body);
        if (message instanceof KeyMessage.Told received) {
            known.put(sender, received.keys());
            final KeyState before = state;
            follow(received.keys().state(), out);
            dropWith(received.keys().state(), out);
            notifyIfChanged(before, out);
            refuseUnencryptedIfAllSeal(out);
        } else if (message instanceof KeyMessage.Activate activate) {
            final String rule = onActivate(activate.keyId(), out);
            answer(sender, activate.ticket(), rule, out);
        } else if (message instanceof KeyMessage.Retire retire) {
            final String rule = onRetire(retire.keyId(), out);
            answer(sender, retire.ticket(), rule, out);
        } else if (message == null) {
            droppedMessages++;
        }
    }

    /** A member tells its keys only once it seals. */
    private void refuseUnencryptedIfAllSeal(final Effects<KeyEffect> out) {
        if (acceptsUnencrypted && isSynchronised && membersWithout(keys -> true).isEmpty()) {
            acceptsUnencrypted = false;
            out.add(new KeyEffect.RefuseUnencrypted());
            out.add(new KeyEffect.Log(false, "all members encrypt, unencrypted frames are refused"));
        }
    }

    /** Messages that could not be read: from a later build, or damaged. */
    public long droppedMessages() {
        return droppedMessages;
    }

    private void answer(final NodeId sender, final int ticket, final String rule, final Effects<KeyEffect> out) {
        if (sender.equals(self)) {
            out.add(new KeyEffect.Answer(
                    ticket,
                    rule == null ? new KeyChange.Made(state, configured.minus(members)) : new KeyChange.Refused(rule)));
        }
    }

    @Override
    public Optional<String> onLoad(final int keyId, final Effects<KeyEffect> out) {
        if (live.contains(keyId)) {
            return Optional.of(name(keyId) + " is already loaded");
        }
        if (keyId == state.retired()) {
            return Optional.of(name(keyId) + " was retired, must be a new key");
        }
        if (live.size() == KeyRing.LIVE_MAX) {
            return Optional.of("keys " + names(live) + " are loaded, one of them must be retired first");
        }
        live.add(keyId);
        out.add(new KeyEffect.Log(false, "loaded " + name(keyId) + ", frames are sealed with " + name(state.active())));
        tell(out);
        return Optional.empty();
    }

    @Override
    public void onActivateWanted(final int keyId, final int ticket, final Effects<KeyEffect> out) {
        order(new KeyMessage.Activate(keyId, ticket), ticket, Guarantee.AGREED, out);
    }

    @Override
    public void onRetireWanted(final int keyId, final int ticket, final Effects<KeyEffect> out) {
        order(new KeyMessage.Retire(keyId, ticket), ticket, Guarantee.SAFE, out);
    }

    private void order(
            final KeyMessage message, final int ticket, final Guarantee guarantee, final Effects<KeyEffect> out) {
        if (isSynchronised) {
            out.add(new KeyEffect.Submit(KeyCodec.encode(message), guarantee));
        } else {
            out.add(new KeyEffect.Answer(ticket, new KeyChange.TryAgain("a configuration is being formed")));
        }
    }

    @Override
    public void onPeerReported(final NodeId peer, final KeyState received, final Effects<KeyEffect> out) {
        final KeyState before = state;
        follow(received, out);
        if (state.active() != before.active()) {
            // A peer that cannot read frames sealed with the new key must not be heard either.
            out.add(new KeyEffect.Close(configured.minus(self).minus(peer)));
        }
        notifyIfChanged(before, out);
    }

    private String onActivate(final int keyId, final Effects<KeyEffect> out) {
        final NodeSet without = membersWithout(keys -> keys.live().contains(keyId));
        if (!without.isEmpty()) {
            return "nodes " + without + " have not loaded " + name(keyId);
        }
        if (membersWithout(keys -> keys.state().active() == keyId).isEmpty()) {
            return name(keyId) + " is already active";
        }
        long number = 0;
        for (final MemberKeys keys : known.values()) {
            number = Math.max(number, keys.state().activation());
        }
        final long next = number + 1;
        known.replaceAll((member, keys) ->
                new MemberKeys(new KeyState(next, keyId, keys.state().retired()), keys.live()));
        if (state.activation() < next) {
            become(new KeyState(next, keyId, state.retired()), out);
            final NodeSet others = configured.minus(members);
            out.add(new KeyEffect.Close(others));
            out.add(new KeyEffect.Log(
                    false,
                    "activation " + next + ": frames are sealed with " + name(keyId)
                            + (others.isEmpty()
                                    ? ""
                                    : "; nodes " + others + " cannot be reached and were not informed")));
        }
        return null;
    }

    private String onRetire(final int keyId, final Effects<KeyEffect> out) {
        final NodeSet sealing = membersWithout(keys -> keys.state().active() != keyId);
        if (!sealing.isEmpty()) {
            return "nodes " + sealing + " seal with " + name(keyId) + ", another key must be activated first";
        }
        if (known.values().stream().noneMatch(keys -> keys.live().contains(keyId))) {
            return name(keyId) + " is not loaded on any member";
        }
        known.replaceAll((member, keys) -> new MemberKeys(
                new KeyState(keys.state().activation(), keys.state().active(), keyId),
                keys.live().stream().filter(each -> each != keyId).toList()));
        if (state.active() != keyId) {
            retire(keyId, out);
        }
        return null;
    }

    /** Members that do not meet the condition, or of which nothing is known. */
    private NodeSet membersWithout(final Predicate<MemberKeys> condition) {
        return NodeSet.copyOf(members.asList().stream()
                .filter(member -> !known.containsKey(member) || !condition.test(known.get(member)))
                .toList());
    }

    /** Catches up with a node that is ahead. */
    private void follow(final KeyState other, final Effects<KeyEffect> out) {
        if (other.active() != state.active() && live.contains(other.active())) {
            final boolean isOwnRetired = other.retired() == state.active();
            final boolean isAhead = other.activation() > state.activation()
                    || (other.activation() == state.activation()
                            && other.activation() > 0
                            && other.active() > state.active());
            if (isOwnRetired || isAhead) {
                become(
                        new KeyState(Math.max(state.activation(), other.activation()), other.active(), state.retired()),
                        out);
                out.add(new KeyEffect.Log(
                        false,
                        "activation " + state.activation() + " was made without this node: frames are sealed with "
                                + name(state.active())));
            }
        } else if (other.active() == state.active() && other.activation() > state.activation()) {
            become(new KeyState(other.activation(), state.active(), state.retired()), out);
        }
    }

    /** Called only for ordered messages: before them, other members of the ring may still seal with the old key. */
    private void dropWith(final KeyState other, final Effects<KeyEffect> out) {
        if (other.active() == state.active() && other.retired() != state.active() && live.contains(other.retired())) {
            retire(other.retired(), out);
        }
    }

    private void become(final KeyState next, final Effects<KeyEffect> out) {
        Invariants.check(live.contains(next.active()), "%s is not among %s", name(next.active()), live);
        if (next.active() != state.active()) {
            out.add(new KeyEffect.Activate(next.active()));
        }
        state = next;
        out.add(new KeyEffect.Store(state));
    }

    private void retire(final int keyId, final Effects<KeyEffect> out) {
        state = new KeyState(state.activation(), state.active(), keyId);
        out.add(new KeyEffect.Store(state));
        if (live.remove(/* element */ (Integer) keyId)) {
            out.add(new KeyEffect.Drop(keyId));
            out.add(new KeyEffect.Log(false, "dropped " + name(keyId) + ", only " + names(live) + " is accepted"));
        }
    }

    /** What members know of each other changes only by ordered messages, so that all of them decide alike. */
    private void notifyIfChanged(final KeyState before, final Effects<KeyEffect> out) {
        if (!state.equals(before)) {
            tell(out);
        }
    }

    private void tell(final Effects<KeyEffect> out) {
        if (ringId != null) {
            out.add(new KeyEffect.Submit(KeyCodec.encode(new KeyMessage.Told(own())), Guarantee.AGREED));
        }
    }

    private MemberKeys own() {
        return new MemberKeys(state, live);
    }

    private static String name(final int keyId) {
        return "key " + ClusterKey.idText(keyId);
    }

    private static String names(final List<Integer> keyIds) {
        return String.join(" and ", keyIds.stream().map(ClusterKey::idText).toList());
    }
}
