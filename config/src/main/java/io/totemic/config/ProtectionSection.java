/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * The encryption keys of section totem. Corosync's names are accepted and mapped to our cipher suites. Weak hashes are
 * accepted too, because the tag of the cipher authenticates each frame. Frames are sent unencrypted only if the file
 * says so explicitly.
 *
 * <p>Source: corosync.conf(5), totem: secauth, crypto_model, crypto_cipher, crypto_hash, keyfile, key.
 */
final class ProtectionSection {

    private static final Set<String> OF_FEWER_BITS = Set.of("aes192", "aes128");
    private static final List<String> HASHES = List.of("none", "md5", "sha1", "sha256", "sha384", "sha512");
    private static final Set<String> MODELS_OF_COROSYNC = Set.of("nss", "openssl", "gcrypt");
    private static final String NONE = "none";

    /** The origin of the settings of an application, whose key may come from its code or its environment. */
    private static final String APPLICATION = "totemic.cluster";

    private final Findings findings;
    private final SectionValues totem;

    ProtectionSection(final Findings findings, final SectionValues totem) {
        this.findings = findings;
        this.totem = totem;
    }

    /** Reports settings that are insecure, missing or contradictory. */
    void check() {
        if (totem.isBad("secauth")) {
            return;
        }
        checkCipher();
        checkHash();
        if (totem.isSet("secauth") && totem.isOn("secauth") != isOn()) {
            totem.notice(
                    "secauth",
                    "is " + totem.text("secauth") + ", but crypto_cipher and crypto_hash override it: "
                            + (isOn() ? "frames are encrypted" : "frames are not encrypted"));
        }
        checkModel();
        checkKey();
    }

    /**
     * Whether frames are encrypted. As in Corosync, cipher and hash take precedence, and secauth provides their
     * defaults. Differs from Corosync: if none of them is set, frames are encrypted.
     */
    private boolean isOn() {
        final boolean hasCipher =
                totem.isSet("crypto_cipher") ? !totem.text("crypto_cipher").equals(NONE) : totem.isOn("secauth");
        final boolean hasHash = totem.isSet("crypto_hash")
                ? !totem.text("crypto_hash").equals(NONE)
                : totem.isSet("secauth") && totem.isOn("secauth");
        return hasCipher || hasHash;
    }

    private void checkCipher() {
        final String cipher = totem.text("crypto_cipher");
        if (OF_FEWER_BITS.contains(cipher)) {
            totem.notice(
                    "crypto_cipher", "is " + cipher + ", but frames are encrypted with AES-256-GCM, as with aes256");
        } else if (cipher.equals(NONE)) {
            if (isOn()) {
                totem.notice(
                        "crypto_cipher",
                        "is none, but frames that are authenticated are encrypted too, as with aes256");
            }
        } else if (CipherSuite.of(cipher).isEmpty()) {
            totem.problem(
                    "crypto_cipher",
                    "is " + Place.shown(cipher)
                            + ", must be aes256 (AES-256-GCM) or chacha20 (ChaCha20-Poly1305), which are "
                            + "strong, or none");
        }
    }

    private void checkHash() {
        final String hash = totem.text("crypto_hash");
        if (!HASHES.contains(hash)) {
            totem.problem("crypto_hash", "is " + Place.shown(hash) + ", must be one of " + String.join(", ", HASHES));
        } else if (totem.isSet("crypto_hash") && isOn()) {
            totem.notice("crypto_hash", "has no effect: frames are authenticated by the tag of their cipher");
        }
    }

    private void checkModel() {
        final String model = totem.text("crypto_model");
        if (MODELS_OF_COROSYNC.contains(model)) {
            totem.notice("crypto_model", "is " + model + ", which is treated as jdk");
        } else if (!model.equals("jdk") && !model.equals("bouncycastle")) {
            totem.problem("crypto_model", "is " + Place.shown(model) + ", must be jdk or bouncycastle");
        }
    }

    private void checkKey() {
        final boolean hasFile = totem.isSet("keyfile");
        final boolean hasText = totem.isSet("key");
        if (!isOn()) {
            withoutEffect("keyfile", "frames are not encrypted");
            withoutEffect("key", "frames are not encrypted");
        } else if (hasFile && totem.text("keyfile").isEmpty()) {
            totem.problem("keyfile", "is empty, must be the path of a file created by totemic keygen");
        } else if (hasFile) {
            withoutEffect("key", "totem.keyfile takes precedence");
        } else if (hasText) {
            final int lengthBytes = totem.text("key").getBytes(StandardCharsets.UTF_8).length;
            if (lengthBytes < ClusterKey.SECRET_MIN_BYTES || lengthBytes > ClusterKey.SECRET_MAX_BYTES) {
                totem.problem(
                        "key",
                        "has " + lengthBytes + " bytes, must have " + ClusterKey.SECRET_MIN_BYTES + ".."
                                + ClusterKey.SECRET_MAX_BYTES);
            } else if (!findings.file().equals(APPLICATION)) {
                totem.notice("key", "is in this file: only its owner should be able to read it");
            }
        }
    }

    /** Creates the settings. Must be called only if there are no problems. */
    ProtectionConfig build() {
        return new ProtectionConfig(
                isOn(),
                CipherSuite.of(totem.text("crypto_cipher")).orElse(CipherSuite.AES_256_GCM),
                totem.text("crypto_model").equals("bouncycastle") ? CryptoModel.BOUNCYCASTLE : CryptoModel.JDK,
                keySource());
    }

    private KeySource keySource() {
        if (!totem.isSet("keyfile") && totem.isSet("key")) {
            return KeySource.text(findings.file(), totem.line("key"), totem.text("key"));
        }
        return KeySource.file(findings.file(), totem.line("keyfile"), totem.text("keyfile"));
    }

    private void withoutEffect(final String key, final String why) {
        if (totem.isSet(key)) {
            totem.notice(key, "has no effect: " + why);
        }
    }
}
