/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.Keys;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.ProtectionConfig;
import io.totemic.daemon.process.StartFailure;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.spi.Encryption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Gives a node without encryption the key that its file asks for. The node gets it as soon as the file is written, so
 * that it can follow if the others turn encryption on while it is cut off. Blocks; for one thread, except {@link
 * #offered}.
 */
public final class EncryptionReload {

    private static final long PAUSE_MS = 20;
    private static final int ATTEMPTS = 100;

    private final Keys keys;
    private final Encryption encryption;
    private volatile Optional<ProtectionConfig> offered = Optional.empty();
    private ClusterKey offeredKey;

    public EncryptionReload(final Keys keys, final Encryption encryption) {
        this.keys = keys;
        this.encryption = encryption;
    }

    /** The settings with which the node has turned encryption on, or is ready to. */
    public Optional<ProtectionConfig> offered() {
        return offered;
    }

    /** What is in force on a node that encrypts: it may have followed its peers without a reload. */
    public ConfigEdition whileEncrypting(final ConfigEdition running) {
        return offered.map(running::with).orElse(running);
    }

    /**
     * Makes the node accept the key of these settings, which turn encryption on. Returns how the members compare it;
     * empty if the node encrypts already.
     *
     * @param isWanted whether a reload has applied such settings
     * @throws ConfigException if the key cannot be read
     * @throws StartFailure if the node does not answer
     */
    public Optional<String> offer(final ProtectionConfig protection, final boolean isWanted) throws StartFailure {
        final ClusterKey key = protection.key().load();
        if (!(KeyReload.answer(encryption.offer(key, protection, isWanted)) instanceof KeyChange.Made)) {
            return Optional.empty();
        }
        offered = Optional.of(protection);
        offeredKey = key;
        return Optional.of(key.keyIdText() + " for " + protection.suite().word());
    }

    /**
     * Keeps the offered key in step with the file of a node that does not encrypt.
     *
     * @throws StartFailure if the node does not answer
     */
    public void follow(final ProtectionConfig inFile, final boolean isWanted) throws StartFailure {
        if (inFile.isOn()) {
            try {
                offer(inFile, isWanted);
            } catch (final ConfigException unreadable) {
                // The warning about the next start reports it.
            }
        } else if (offered.isPresent() && KeyReload.answer(encryption.withdraw()) instanceof KeyChange.Made) {
            offered = Optional.empty();
        }
    }

    /**
     * A reload has applied the offered settings. Waits a moment for the members, which usually need three rotations of
     * the token. If they take longer, they still go on by themselves.
     *
     * @throws StartFailure if the node does not answer
     */
    public void turnOn() throws StartFailure {
        if (offered.isEmpty()) {
            return;
        }
        KeyReload.answer(encryption.offer(offeredKey, offered.get(), true));
        try {
            for (int i = 0; i < ATTEMPTS && !KeyReload.answer(keys.status()).isEncrypted(); i++) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
