/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.client.credentials.PemBlock;
import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TrustedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/** Reads certificates and keys with {@link PemBlock}. All methods throw {@link UnusableFileException}. */
@InternalApi
public final class PemFiles {

    private static final List<String> USUAL_ALGORITHMS = List.of("EC", "RSA");

    private PemFiles() {}

    /** At least one, in the order of the file. */
    public static X509Certificate[] certificates(final Path file) {
        try {
            return PemBlock.certificatesIn(bytesOf(file)).toArray(X509Certificate[]::new);
        } catch (final IllegalArgumentException damaged) {
            throw new UnusableFileException(file, damaged.getMessage());
        }
    }

    /** The only key of the file. */
    public static PrivateKey key(final Path file) {
        try {
            return keyOf(PemBlock.keyIn(bytesOf(file)));
        } catch (final IllegalArgumentException damaged) {
            throw new UnusableFileException(file, damaged.getMessage());
        }
    }

    private static PrivateKey keyOf(final PemBlock block) {
        if (block.label().equals("PRIVATE KEY")) {
            for (final String algorithm : USUAL_ALGORITHMS) {
                try {
                    return KeyFactory.getInstance(algorithm)
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getDecoder().decode(block.body())));
                } catch (final GeneralSecurityException | IllegalArgumentException otherKind) {
                    // The next algorithm may fit. Damage is reported below.
                }
            }
        }
        return UnusualKeys.keyOf(block);
    }

    /** Trusts the certificates in the file, and no others. */
    static X509TrustManager authorities(final Path file) {
        try {
            return TrustedFile.managerOf(List.of(certificates(file)));
        } catch (final IOException | GeneralSecurityException refused) {
            throw new UnusableFileException(file, refused);
        }
    }

    private static byte[] bytesOf(final Path file) {
        try {
            return SavedText.read(file);
        } catch (final IOException unreadable) {
            throw new UnusableFileException(file, unreadable);
        }
    }
}
