/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ProtectionConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.schedule.Action;
import io.totemic.totem.keys.KeyStore;
import io.totemic.totem.keys.Rekeying;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** The key files and the key state of one node, which outlive its incarnations, and the operator of the node. */
final class SimulatedKeys {

    /** The keys of the cluster, beginning with the one that it starts with. */
    static final List<ClusterKey> ALL = List.of(Attacker.key(1), Attacker.key(3));

    private final NodeId node;
    private final SimulatedNetwork network;
    private final List<ClusterKey> files = new ArrayList<>(List.of(ALL.get(0)));
    private KeyState state = KeyState.NONE;
    private KeyCounts counts = KeyCounts.NONE;
    private boolean mayTurnEncryptionOn;

    /** The settings of a file that an operator has changed to ask for encryption; null until then. */
    private ProtectionConfig turnedOn;

    SimulatedKeys(final NodeId node, final SimulatedNetwork network) {
        this.node = node;
        this.network = network;
    }

    /** The keys that an incarnation finds if it starts now. */
    NodeSettings.Protection protection() {
        return new NodeSettings.Protection(files, state, CipherSuite.AES_256_GCM, CryptoModel.JDK);
    }

    /** A reload can turn encryption on, from the next start on. */
    void allowEncryption() {
        mayTurnEncryptionOn = true;
    }

    /** An operator makes the file ask for encryption. */
    void writeEncryption() {
        turnedOn = ClusterConfig.fromText(
                        "totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n}\n")
                .protection();
    }

    /** Whether an operator has made the file ask for encryption. */
    boolean isEncryptionWritten() {
        return turnedOn != null;
    }

    /** The node looks at its file, as the daemon does regularly, or applies it. */
    void offer(final SimulatedNode incarnation, final boolean isWanted) {
        if (turnedOn != null) {
            tell(incarnation, replyTo -> new Rekeying.Offer(files.get(0), turnedOn, isWanted, replyTo));
        }
    }

    /** The configuration file, with what it says of encryption. */
    ConfigurationFile added(final ConfigurationFile file, final SimulatedNode incarnation) {
        return !mayTurnEncryptionOn
                ? file
                : new ConfigurationFile() {
                    @Override
                    public boolean mayTurnEncryptionOn() {
                        return true;
                    }

                    @Override
                    public CompletionStage<Reading> read() {
                        return file.read()
                                .thenApply(reading -> turnedOn != null && reading instanceof Reading.Ready ready
                                        ? withKey(ready, incarnation)
                                        : reading);
                    }
                };
    }

    private Reading withKey(final Reading.Ready ready, final SimulatedNode incarnation) {
        offer(incarnation, false);
        final Runnable apply = () -> {
            ready.apply().run();
            offer(incarnation, true);
        };
        return new Reading.Ready(apply, ready.shared() + "\n" + files.get(0));
    }

    /** Id of the key that the node seals with. */
    int active() {
        return state.active() == 0 ? ALL.get(0).keyId() : state.active();
    }

    /** Replaces the key files by those of another node, as on a new host, which has no key state yet. */
    void copy(final SimulatedKeys other) {
        files.clear();
        files.addAll(other.files);
        state = KeyState.NONE;
    }

    KeyCounts counts() {
        return counts;
    }

    /** The key store of one incarnation. */
    KeyStore store(final SimulatedNode incarnation) {
        return new KeyStore() {
            @Override
            public void store(final KeyState next) {
                if (!incarnation.isDead()) {
                    counts = counts.plus(new KeyCounts(next.active() == active() ? 0 : 1, 0));
                    state = next;
                }
            }

            @Override
            public void retired(final int keyId) {
                if (!incarnation.isDead() && files.removeIf(key -> key.keyId() == keyId)) {
                    counts = counts.plus(new KeyCounts(0, 1));
                    network.retired(node, keyId);
                }
            }
        };
    }

    /** Applies an action of the node's operator; {@code running} is null while the node is down. */
    void apply(final Action action, final SimulatedNode running) {
        if (action instanceof Action.LoadKey) {
            final ClusterKey second = ALL.get(1);
            if (files.contains(second)) {
                return;
            }
            files.add(second);
            tell(running, replyTo -> new Rekeying.Load(second, replyTo));
        } else if (action instanceof Action.ActivateKey activate) {
            tell(running, replyTo -> new Rekeying.Activate(id(activate.key()), replyTo));
        } else if (action instanceof Action.RetireKey retire) {
            tell(running, replyTo -> new Rekeying.Retire(id(retire.key()), replyTo));
        }
    }

    private static void tell(
            final SimulatedNode running, final Function<ActorRef<KeyChange>, Rekeying.Command> command) {
        if (running != null) {
            running.notifyKeys(command);
        }
    }

    private static int id(final int key) {
        return ALL.get(key - 1).keyId();
    }
}
