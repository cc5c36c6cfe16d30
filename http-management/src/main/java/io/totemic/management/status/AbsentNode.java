/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.config.ClusterConfig;
import io.totemic.config.LogTargets;
import io.totemic.config.NodeConfig;
import io.totemic.config.ParsedConfig;
import io.totemic.protocol.Shown;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What can be said while no node answers: what its configuration file and its log say. */
final class AbsentNode {

    private static final int LOG_LINES = 8;
    private static final int LOG_BYTES = 16 * 1024;

    private final String sentence;
    /** Null if the node may not have a file. */
    private final Path configFile;

    AbsentNode(final String address, final String reason, final Path configFile) {
        sentence = "no node answers at " + address + ": " + reason;
        this.configFile = configFile;
    }

    String json() {
        return "{\"verdict\":" + Shown.jsonString(sentence) + ",\"level\":\"unknown\"}\n";
    }

    String text(final boolean isColoured) {
        final TerminalText text = new TerminalText(isColoured);
        text.line(TerminalText.RED, "", sentence);
        if (configFile == null) {
            text.indented("an application serves HTTP only if it starts a ManagementServer or, with Spring Boot, sets"
                    + " totemic.http.address; for a node of totemic node, name its file with --config");
            return text.toString();
        }
        text.title(configFile.toString());
        try {
            final ParsedConfig parsed = ClusterConfig.read(configFile);
            parsed.problems().forEach(problem -> text.line(TerminalText.RED, TerminalText.INDENT, problem.toString()));
            if (parsed.config().isPresent()) {
                describe(parsed.config().get(), text);
            } else {
                text.indented("so a node cannot start with this file");
            }
        } catch (final IOException unreadable) {
            text.indented(
                    (Files.exists(configFile) ? "cannot be read: " + unreadable.getMessage() : "there is no such file")
                            + "; name another one with --config");
        }
        return text.toString();
    }

    private void describe(final ClusterConfig config, final TerminalText text) {
        final String cluster = config.totem().clusterName();
        text.indented(cluster.isEmpty() ? "a cluster of" : "cluster " + cluster + ":");
        for (final NodeConfig node : config.nodeList().nodes()) {
            text.line(
                    TerminalText.PLAIN,
                    TerminalText.INDENT + TerminalText.INDENT,
                    "node " + node.nodeId() + (node.name().isEmpty() ? "" : " (" + node.name() + ")") + " at "
                            + String.join(" ", node.ringAddresses()));
        }
        text.command("start the node of this host with", "totemic node --config " + Shown.word(configFile));
        text.indented("see what it did last with: totemic blackbox --last 10m");
        final LogTargets log = config.logging().targets();
        if (log.logfile().isOn()) {
            text.title("Last lines of " + log.logfile().path());
            lastLines(log.logfile().path()).forEach(line -> text.indented(line));
        } else if (log.syslog().isOn()) {
            text.title("Log");
            text.indented("it is in syslog: journalctl -t totemic -t corosync -n 20");
        }
    }

    private static List<String> lastLines(final String path) {
        try (RandomAccessFile file = new RandomAccessFile(path, "r")) {
            final long begin = Math.max(0, file.length() - LOG_BYTES);
            final byte[] bytes = new byte[(int) (file.length() - begin)];
            file.seek(begin);
            file.readFully(bytes);
            final List<String> lines =
                    new String(bytes, StandardCharsets.UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
        } catch (final IOException unreadable) {
            return List.of("it cannot be read: " + unreadable.getMessage());
        }
    }
}
