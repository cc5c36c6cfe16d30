/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.totemic.config.ClusterConfig;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.daemon.recorder.Recording;
import io.totemic.protocol.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Source: corosync.conf(5), logging. */
class NodeLoggingTest {

    private static final String CLUSTER = """
            totem {
                version: 2
                secauth: off
            }
            nodelist {
                node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                }
            }
            """;

    private final ByteArrayOutputStream standardError = new ByteArrayOutputStream();

    private void configure(final String lines) throws StartFailure {
        NodeLogging.configure(
                ClusterConfig.fromText(CLUSTER + "logging {\nto_syslog: no\n" + lines + "}\n")
                        .logging(),
                standardError);
    }

    private String onStandardError() {
        return standardError.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldSendTheLinesOfASubsystemWhereItsSectionSays(@TempDir final Path directory) throws Exception {
        final Path all = directory.resolve("all.log");
        final Path totem = directory.resolve("totem.log");
        configure("""
                to_logfile: yes
                logfile: %s
                logger_subsys {
                    subsys: TOTEM
                    to_stderr: no
                    logfile: %s
                    logfile_priority: warning
                }
                """.formatted(all, totem));
        LoggerFactory.getLogger("totemic.MAIN").info("one");
        LoggerFactory.getLogger("totemic.TOTEM").info("two");
        LoggerFactory.getLogger("totemic.TOTEM").warn("three");

        assertThat(all).content().contains("one").doesNotContain("two", "three");
        assertThat(totem).content().contains("three").doesNotContain("one", "two");
        assertThat(onStandardError()).contains("one").doesNotContain("two", "three");
    }

    @Test
    void shouldCreateTheFolderOfALogfile(@TempDir final Path directory) throws Exception {
        final Path logfile = directory.resolve("log/cluster/corosync.log");
        configure("to_logfile: yes\nlogfile: " + logfile + "\n");
        LoggerFactory.getLogger("totemic.MAIN").info("here");

        assertThat(logfile).content().contains("here");
    }

    @Test
    void shouldWriteDebugLinesWhateverThePriority() throws Exception {
        configure("logfile_priority: err\ndebug: on\n");
        LoggerFactory.getLogger("totemic.MAIN").debug("fine");

        assertThat(onStandardError()).contains("fine");
    }

    @Test
    void shouldWriteToStandardErrorWhatNobodyElseWouldTake() throws Exception {
        configure("to_stderr: no\n");
        LoggerFactory.getLogger("totemic.MAIN").info("seen");

        assertThat(onStandardError()).contains("seen");
    }

    @Test
    void shouldRecordDebugLinesAndStackTracesThatNoTargetWants(@TempDir final Path directory) throws Exception {
        configure("logger_subsys {\nsubsys: TOTEM\n}\n");
        try (FlightRecorder recorder = FlightRecorder.start(directory, NodeId.of(1), "demo")) {
            NodeLogging.record(recorder);
            LoggerFactory.getLogger("totemic.TOTEM").debug("entering");
            LoggerFactory.getLogger("totemic.CPG").debug("group");
            LoggerFactory.getLogger("totemic.MAIN").error("failed", new IllegalStateException("planted"));
        }

        final Recording recording = Recording.read(Recording.filesIn(directory).get(0));
        assertThat(recording.entries())
                .extracting(Recording.Entry::text, Recording.Entry::isFrequent)
                .contains(tuple("debug   [TOTEM ] entering", false), tuple("debug   [CPG   ] group", true));
        assertThat(recording.entries())
                .anyMatch(entry -> entry.text().startsWith("error   [MAIN  ] failed\njava.lang.IllegalStateException: ")
                        && entry.text().contains("\tat "));
        assertThat(onStandardError()).contains("failed: planted").doesNotContain("entering", "group", "\tat ");
    }
}
