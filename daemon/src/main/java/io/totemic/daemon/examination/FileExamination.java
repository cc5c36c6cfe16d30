/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.ConfigNotice;
import io.totemic.config.CorosyncConfParser;
import io.totemic.config.ParsedConfig;
import io.totemic.config.ResourcesConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.files.FileFailures;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Examines a corosync.conf, and the key and the device that it names. */
public final class FileExamination {
    private static final String TOPIC = "file";
    private static final String COPY = "copy it from another node, or name it with --config";

    /** Settings without effect on which a cluster may depend, by a pattern of their keys, with the remedies. */
    private static final Map<String, String> MISSED = Map.of(
            ".*ring\\d_addr", "give all nodes an address on this link, and do not use multicast",
            "totem\\.interface\\.knet_transport", "let UDP through the firewall",
            "resources\\.(system|watchdog).*", "correct the value, if this host relies on the watchdog service",
            "nozzle.*", "move what uses this device to a real interface");

    private final Findings findings;

    FileExamination(final Findings findings) {
        this.findings = findings;
    }

    /**
     * Reads a file with which a node can start.
     *
     * @throws StartFailure with all mistakes of the file or its key
     */
    public static ConfigEdition require(final Path file) throws StartFailure {
        final Report report = new Report();
        final Optional<ConfigEdition> edition = new FileExamination(report).examine(file);
        report.requireNoRefusal();
        return edition.orElseThrow();
    }

    /** Empty if the file is refused. */
    Optional<ConfigEdition> examine(final Path file) {
        try {
            return examine(file, ConfigEdition.textOf(file));
        } catch (final ConfigException refused) {
            refuse(TOPIC, refused.getMessage(), COPY);
        } catch (final NoSuchFileException absent) {
            refuse(TOPIC, file + ": there is no such file", COPY);
        } catch (final IOException unreadable) {
            refuse(TOPIC, file + ": cannot be read: " + FileFailures.reasonOf(unreadable), COPY);
        }
        return Optional.empty();
    }

    private Optional<ConfigEdition> examine(final Path file, final String text) {
        final ParsedConfig parsed = CorosyncConfParser.parse(file.toString(), text);
        if (parsed.config().isEmpty()) {
            // With the notices, because an ignored line may be the reason why something is missing.
            refuse(
                    TOPIC,
                    String.join("\n", parsed.report()),
                    "correct it on all hosts; the rest is checked after that");
            return Optional.empty();
        }
        final ClusterConfig config = parsed.orThrow();
        config.notices().forEach(this::weigh);
        examineKey(config);
        ResourcesConfig.of(text).device().ifPresent(this::examineWatchdog);
        return Optional.of(new ConfigEdition(file.toString(), text, config));
    }

    private void weigh(final ConfigNotice notice) {
        if (notice.key().equals("quorum.provider") && notice.text().startsWith("is not set")) {
            findings.obstacle(TOPIC, notice.toString(), "do so on all hosts, in section quorum");
            return;
        }
        MISSED.entrySet().stream()
                .filter(missed ->
                        notice.text().contains("has no effect") && notice.key().matches(missed.getKey()))
                .findAny()
                .ifPresentOrElse(
                        missed -> findings.warning(TOPIC, notice.toString(), missed.getValue()),
                        () -> findings.note(TOPIC, notice.toString()));
    }

    private void examineKey(final ClusterConfig config) {
        if (!config.protection().isOn()) {
            findings.fine("key", "none is needed: frames are not encrypted");
            return;
        }
        try {
            config.protection().key().load();
            findings.fine("key", config.protection().key().toString());
        } catch (final ConfigException refused) {
            refuse("key", refused.getMessage(), "give all hosts the same key of corosync-keygen, with mode 0400");
        }
    }

    /** Opening the device would arm it. */
    private void examineWatchdog(final String device) {
        if (!new File(device).exists()) {
            findings.warning(
                    "watchdog",
                    device + " does not exist, so nothing resets this host if its daemon hangs",
                    "load the driver of the watchdog, or correct resources.watchdog_device");
        }
    }

    private void refuse(final String topic, final String lines, final String remedy) {
        findings.refusal(topic, new StartFailure(ExitStatus.CONFIGURATION, lines), remedy);
    }
}
