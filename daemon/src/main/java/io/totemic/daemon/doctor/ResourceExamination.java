/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The checks of {@code totemic doctor} for Pacemaker's resources, which run on in maintenance mode while Pacemaker
 * forgets their state. {@code packaging/lab/switch} shows what becomes of them.
 *
 * @param root the root of the host's files
 */
record ResourceExamination(Diagnosis diagnosis, Path root) {
    private static final String TOPIC = "resources";
    private static final String LOOK_FIRST = "look at crm_simulate before maintenance mode ends";

    void examine() throws InterruptedException {
        final Path file = root.resolve("var/lib/pacemaker/cib/cib.xml");
        final Optional<HostProgram> cibadmin = HostProgram.find(root, "cibadmin");
        final Optional<byte[]> live = cibadmin.isPresent() ? cibadmin.get().answerTo("--query") : Optional.empty();
        if (live.isEmpty() && Files.notExists(file)) {
            diagnosis.fine(TOPIC, "Pacemaker has no configuration on this host");
            return;
        }
        try {
            examine(Cib.parse(live.isPresent() ? live.get() : read(file)));
        } catch (final IOException unreadable) {
            diagnosis.warning(
                    TOPIC,
                    "Pacemaker's configuration cannot be read: " + unreadable,
                    "run this command as root on a host where cibadmin --query works");
        }
    }

    private static byte[] read(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(HostProgram.ANSWER_MAX_BYTES);
        }
    }

    private void examine(final Cib cib) {
        final List<Boolean> found = List.of(
                obstacle(
                        "guest nodes",
                        cib.guestNodes(),
                        "Pacemaker may restart their machines when it has lost its connections to them",
                        "stop them before the switch, and start them after it"),
                obstacle(
                        "bundles",
                        cib.bundles(),
                        "Pacemaker may restart their containers when it has lost its connections to them",
                        "stop them before the switch, and start them after it"),
                warning(
                        "remote nodes",
                        cib.remoteNodes(),
                        "their resources run on, but show as stopped until maintenance mode ends",
                        "leave pacemaker_remote running, and " + LOOK_FIRST),
                warning(
                        "promotable clones",
                        cib.promotableClones(),
                        "their promotion scores are erased, so they are demoted unless a probe sets the scores again",
                        LOOK_FIRST),
                warning(
                        "rules on the transient attributes",
                        cib.transientAttributesInRules(),
                        "these attributes are erased, so resources may move or stop",
                        "note them with crm_mon -1A, set again those that do not return, and " + LOOK_FIRST),
                warning(
                        "standby or maintenance until a reboot on",
                        cib.nodesInTransientStandby(),
                        "it ends with the switch",
                        "set it with --lifetime forever"));
        if (!found.contains(true)) {
            diagnosis.fine(TOPIC, "none depends on Pacemaker Remote or on transient attributes");
        }
    }

    private boolean obstacle(final String kind, final List<String> names, final String effect, final String remedy) {
        if (!names.isEmpty()) {
            diagnosis.obstacle(TOPIC, finding(kind, names, effect), remedy);
        }
        return !names.isEmpty();
    }

    private boolean warning(final String kind, final List<String> names, final String effect, final String remedy) {
        if (!names.isEmpty()) {
            diagnosis.warning(TOPIC, finding(kind, names, effect), remedy);
        }
        return !names.isEmpty();
    }

    private static String finding(final String kind, final List<String> names, final String effect) {
        return kind + " " + String.join(", ", names) + ": " + effect;
    }
}
