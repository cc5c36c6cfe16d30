/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/** A file with certificates and a key. No certificate is dropped in silence. */
public final class PemTarget implements FuzzTarget {

    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBMjCB5aADAgECAhQ2M7yf6Hzp71LZQeysMDnGUQgspDAFBgMrZXAwDzENMAsG
            A1UEAwwEZnV6ejAeFw0yNzAxMDEwMzQzNDVaFw0yNzAxMzEwMzQzNDVaMA8xDTAL
            BgNVBAMMBGZ1enowKjAFBgMrZXADIQDzdPBzN+4f7QgTbfMTwrmmNH1crAcdQXVx
            wfWcbeaHjqNTMFEwHQYDVR0OBBYEFCAuvz/wWFIna8znKaUBL4StwDSdMB8GA1Ud
            IwQYMBaAFCAuvz/wWFIna8znKaUBL4StwDSdMA8GA1UdEwEB/wQFMAMBAf8wBQYD
            K2VwA0EAl7nvJ/FeGZa4mF76NghHurQwXkle/iDowV32ghEwu1A1S7KIaRddsZ2H
            48BvcbQCNqbn5YUxTeYpm7ZxZ0wLDw==
            -----END CERTIFICATE-----
            """;

    @Override
    public boolean decode(final byte[] input) {
        try {
            final PemBlock key = PemBlock.keyIn(input);
            Expect.that(key.body().length() < input.length, "the key is a part of the input");
        } catch (final IllegalArgumentException refused) {
            Expect.that(refused.getMessage().matches("(line \\d+:|must contain) .*"), "a refusal names its line");
        }
        final List<X509Certificate> found;
        try {
            found = PemBlock.certificatesIn(input);
        } catch (final IllegalArgumentException refused) {
            return false;
        }
        Expect.that(!found.isEmpty(), "a file that is accepted has a certificate");
        final String text = new String(input, StandardCharsets.ISO_8859_1);
        if (!text.contains("#") && text.charAt(0) != '0' && text.contains(CERTIFICATE.strip())) {
            Expect.that(
                    found.containsAll(PemBlock.certificatesIn(CERTIFICATE.getBytes(StandardCharsets.UTF_8))),
                    "a whole certificate is used, whatever stands around it");
        }
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(
                ("# two\n" + CERTIFICATE.strip() + CERTIFICATE
                                + "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n")
                        .getBytes(StandardCharsets.UTF_8),
                CERTIFICATE.getBytes(StandardCharsets.UTF_16),
                Base64.getMimeDecoder().decode(CERTIFICATE.replaceAll("-----.*-----", "")));
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(256 * 1024, 2_000);
    }
}
