/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.crypto;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives keys with HMAC-SHA256. Always uses the JDK's HMAC, whichever implementation the ciphers have: verifying the
 * signature of Bouncy Castle's jar alone delays the start of a node by a tenth of a second. Source: RFC 5869.
 */
final class Hkdf {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int HASH_BYTES = 32;
    private static final int MAX_OUTPUT_BYTES = 255 * HASH_BYTES;

    private final Mac mac;

    Hkdf() {
        try {
            mac = Mac.getInstance(ALGORITHM);
        } catch (final GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM has no " + ALGORITHM + ", which every JVM must have", absent);
        }
    }

    /** Extracts a pseudorandom key from {@code input}. */
    byte[] extract(final byte[] salt, final byte[] input) {
        // An absent salt is replaced by zeros of the hash length, section 2.2; the JDK does not accept empty keys.
        use(salt.length == 0 ? new byte[HASH_BYTES] : salt);
        return mac.doFinal(input);
    }

    /** Fills {@code output}, at most 8160 bytes, with key material derived from the key and its purpose. */
    void expand(final byte[] pseudorandomKey, final byte[] purpose, final byte[] output) {
        if (output.length > MAX_OUTPUT_BYTES) {
            throw new IllegalArgumentException("output is " + output.length + " bytes, must be 0.." + MAX_OUTPUT_BYTES);
        }
        use(pseudorandomKey);
        byte[] block = {};
        for (int at = 0; at < output.length; at += HASH_BYTES) {
            mac.update(block);
            mac.update(purpose);
            mac.update((byte) (at / HASH_BYTES + 1));
            block = mac.doFinal();
            System.arraycopy(block, 0, output, at, Math.min(HASH_BYTES, output.length - at));
        }
    }

    private void use(final byte[] key) {
        try {
            mac.init(new SecretKeySpec(key, ALGORITHM));
        } catch (final GeneralSecurityException refused) {
            throw new IllegalStateException(ALGORITHM + " refuses a key of " + key.length + " bytes", refused);
        }
    }
}
