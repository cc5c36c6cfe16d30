/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.journal.ServedCertificate;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Judges the dates of a chain of certificates. */
final class Validity {

    private static final Duration NOTICE_MAX = Duration.ofDays(30);

    /** Programs that renew short-lived certificates do so when a third is left. They must cause no warning. */
    private static final int NOTICE_SHARE = 5;

    private Validity() {}

    static ServedCertificate of(final List<X509Certificate> chain, final Path file, final Instant now) {
        final List<String> warnings = new ArrayList<>();
        boolean isExpiring = false;
        for (final X509Certificate each : chain) {
            final String which = "the certificate of " + CertifiedKey.nameOf(each) + " in " + file;
            final Instant begin = each.getNotBefore().toInstant();
            final Instant end = endOf(each);
            final Duration notice = Collections.min(
                    List.of(NOTICE_MAX, Duration.between(begin, end).dividedBy(NOTICE_SHARE)));
            if (now.isAfter(end.minus(notice))) {
                isExpiring = true;
                warnings.add(which
                        + (now.isAfter(end)
                                ? " expired at " + end + ", so clients may refuse this node: renew it"
                                : " expires at " + end + ": renew it before then"));
            } else if (now.isBefore(begin)) {
                warnings.add(which + " is valid only from " + begin + ": check the clock of this host");
            }
        }
        return new ServedCertificate(
                chain.stream().map(Validity::endOf).min(Instant::compareTo).orElseThrow(), isExpiring, warnings);
    }

    private static Instant endOf(final X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
