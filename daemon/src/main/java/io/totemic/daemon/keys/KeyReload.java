/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.Keys;
import io.totemic.config.ProtectionConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Changes the cluster key when a reload finds another one in the key file. Each node loads the key before it agrees to
 * the reload, so all members accept frames of both keys when the first of them seals with the new one. Then every
 * member asks for the change, in case another one fails, and only the first request has an effect.
 */
public final class KeyReload {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");
    private static final long ANSWER_LIMIT_S = 5;
    private static final long PAUSE_MS = 200;
    private static final int ATTEMPTS = 150;

    private final Keys keys;
    private int wanted;

    public KeyReload(final Keys keys) {
        this.keys = keys;
    }

    /**
     * Makes the node accept frames that are sealed with the configured key. Returns the name of that key; empty if
     * frames are not encrypted.
     *
     * @throws io.totemic.config.ConfigException if the key cannot be read
     * @throws StartFailure if the node cannot accept it
     */
    public String load(final ProtectionConfig protection) throws StartFailure {
        wanted = 0;
        if (!protection.isOn()) {
            return "";
        }
        final ClusterKey key = protection.key().load();
        final KeyStatus status = answer(keys.status());
        if (status.own().active() != key.keyId()) {
            if (!status.live().contains(key.keyId())) {
                makeRoom(status);
                if (answer(keys.load(key)) instanceof KeyChange.Refused refused) {
                    throw new StartFailure(ExitStatus.CONFIGURATION, protection.key() + ": " + refused.rule());
                }
            }
            wanted = key.keyId();
        }
        return ClusterKey.idText(key.keyId());
    }

    /**
     * The key state of this node.
     *
     * @throws StartFailure if the node does not answer
     */
    public KeyState state() throws StartFailure {
        return answer(keys.status()).own();
    }

    /** A node accepts two keys at most. The other one is left from a change that was not completed. */
    private void makeRoom(final KeyStatus status) throws StartFailure {
        for (final int keyId : status.live()) {
            if (status.live().size() > 1 && keyId != status.own().active()) {
                answer(keys.retire(keyId));
            }
        }
    }

    /** Makes all members seal with the key that was loaded last, and drop the old one. */
    public void activate() {
        String obstacle = "the ring was being formed, or did not answer";
        for (int attempt = 0; wanted != 0 && attempt < ATTEMPTS; attempt++) {
            try {
                final KeyStatus status = answer(keys.status());
                if (status.own().active() != wanted) {
                    if (answer(keys.activate(wanted)) instanceof KeyChange.Refused refused) {
                        obstacle = refused.rule();
                    }
                } else if (status.live().size() > 1) {
                    makeRoom(status);
                } else {
                    return;
                }
                // Another member may have made the change, or a ring is being formed.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (final InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            } catch (final StartFailure silent) {
                TOTEM.warn("Keys: {}", silent.getMessage());
            }
        }
        if (wanted != 0) {
            TOTEM.error(
                    "Keys: key {} has not taken the place of the old one: {}. See totemic rekey status",
                    ClusterKey.idText(wanted),
                    obstacle);
        }
    }

    static <T> T answer(final CompletionStage<T> asked) throws StartFailure {
        try {
            return asked.toCompletableFuture()
                    .orTimeout(ANSWER_LIMIT_S, TimeUnit.SECONDS)
                    .join();
        } catch (final CompletionException failure) {
            throw new StartFailure(ExitStatus.FATAL, "the node does not answer: " + failure.getCause());
        }
    }
}
