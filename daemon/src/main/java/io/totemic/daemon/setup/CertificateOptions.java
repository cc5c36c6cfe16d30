/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.client.credentials.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options for the certificates of hosts, and their effect. */
final class CertificateOptions {

    private static final int DAYS = 365;

    @Option(names = "--days", paramLabel = "N", description = "How long the certificates are valid; 365 by default.")
    private Integer days;

    @Option(
            names = "--also",
            paramLabel = "NAME",
            description = "A further name or address for all certificates, such as that of a load balancer.")
    private List<String> also = List.of();

    boolean areGiven() {
        return days != null || !also.isEmpty();
    }

    /** Gives each host a new key and certificate. Nothing is written unless all can be made. Returns their end. */
    Instant issue(final ClusterFolders folders, final Authority authority, final List<HostFolder> hosts)
            throws IOException, GeneralSecurityException {
        final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        final long daysMax = Duration.between(now, authority.end()).toDays();
        final int life = Objects.requireNonNullElse(days, DAYS);
        if (life < 1 || life > daysMax) {
            throw new IllegalArgumentException("--days is " + life + ", must be at least 1, and end before the"
                    + " authority does, at " + authority.end());
        }
        final Instant end = now.plus(Duration.ofDays(life));
        final List<String> further = furtherNames(folders);
        final Map<HostFolder, List<String>> texts = new LinkedHashMap<>();
        for (final HostFolder host : hosts) {
            final KeyPair keys = Authority.newKeys();
            final List<String> names = new ArrayList<>(Names.of(List.of(host.host()), false));
            names.addAll(further);
            texts.put(
                    host,
                    List.of(
                            Authority.pemOf(keys.getPrivate()),
                            Authority.pemOf(authority.certify(keys.getPublic(), names, now, end))));
        }
        WholeFile.write(
                folders.furtherNames(),
                further.stream().map(name -> name + "\n").collect(Collectors.joining()),
                WholeFile.PUBLIC);
        for (final HostFolder host : hosts) {
            WholeFile.write(host.key(), texts.get(host).get(0), WholeFile.SECRET);
            WholeFile.write(host.certificate(), texts.get(host).get(1), WholeFile.PUBLIC);
        }
        return end;
    }

    private List<String> furtherNames(final ClusterFolders folders) throws IOException {
        final List<String> words = new ArrayList<>();
        if (Files.exists(folders.furtherNames())) {
            SavedText.decode(SavedText.read(folders.furtherNames())).lines().forEach(words::add);
        }
        words.addAll(also);
        return Names.of(words, true).stream().distinct().toList();
    }
}
