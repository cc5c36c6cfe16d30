/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.client.credentials.PemBlock;
import java.io.IOException;
import java.io.StringReader;
import java.security.PrivateKey;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * Reads keys with Bouncy Castle, which also knows the formats that are older than PKCS #8. This is a class of its own
 * so that usual keys do not load that library: verifying its signed jars delays the start of a keeper.
 */
final class UnusualKeys {
    private UnusualKeys() {}

    /** Throws {@link IllegalArgumentException} for a block that is no key. */
    static PrivateKey keyOf(final PemBlock block) {
        try (PEMParser parser = new PEMParser(new StringReader(block.text()))) {
            final Object read = parser.readObject();
            return new JcaPEMKeyConverter()
                    .getPrivateKey(read instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) read);
        } catch (final IOException | RuntimeException damaged) {
            // The parser reports some damage with unchecked exceptions.
            throw new IllegalArgumentException(
                    "the " + block + " is damaged, or is no key for RSA, EC or EdDSA as openssl writes it", damaged);
        }
    }
}
