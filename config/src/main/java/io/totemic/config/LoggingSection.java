/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Section logging and its subsections for subsystems. A section logging_daemon for {@code corosync} is treated as part
 * of section logging or, if it names a subsystem, as part of the section of that subsystem.
 *
 * <p>Source: corosync.conf(5), logging.
 */
final class LoggingSection {

    private static final String LOGGING = "logging";
    private static final String SUBSYSTEM = "logging.logger_subsys";
    private static final String DAEMON = "logging.logging_daemon";
    private static final String SUBSYS = "subsys";
    private static final String NAME = "name";
    private static final String OURS = "corosync";

    private final Findings findings;
    private final SectionValues logging;
    private final Map<String, SectionValues> subsystems = new LinkedHashMap<>();
    private final List<ConfSection> nameless = new ArrayList<>();

    LoggingSection(final Findings findings, final ConfSection file) {
        this.findings = findings;
        final List<ConfSection> ofNode = new ArrayList<>(file.all(LOGGING));
        final Map<String, List<ConfSection>> bySubsystem = new LinkedHashMap<>();
        for (final ConfSection section : file.all(SUBSYSTEM)) {
            bySubsystem
                    .computeIfAbsent(section.last(SUBSYS).orElse(""), tag -> new ArrayList<>())
                    .add(section);
        }
        for (final ConfSection section : file.all(DAEMON)) {
            final String subsys = section.last(SUBSYS).orElse("");
            if (isOurs(section)) {
                (subsys.isEmpty() ? ofNode : bySubsystem.computeIfAbsent(subsys, tag -> new ArrayList<>()))
                        .add(section);
            }
        }
        nameless.addAll(bySubsystem.getOrDefault("", List.of()));
        logging = SectionValues.of(findings, LOGGING, List.of(together(LOGGING, ofNode)));
        bySubsystem.forEach((tag, sections) ->
                subsystems.put(tag, SectionValues.of(findings, SUBSYSTEM, List.of(together(SUBSYSTEM, sections)))));
    }

    private boolean isOurs(final ConfSection section) {
        final String name = section.last(NAME).orElse("");
        if (name.isEmpty()) {
            nameless.add(section);
        } else if (!name.equals(OURS)) {
            findings.notice(section.line(), DAEMON, "the section has no effect: it is for " + name);
        }
        return name.equals(OURS);
    }

    /** Merges the lines of several sections in the order of the file, so that the last one takes effect. */
    private static ConfSection together(final String path, final List<ConfSection> sections) {
        final ConfSection all = new ConfSection(path, 0, ConfSection.Standing.KNOWN);
        sections.stream()
                .flatMap(section -> section.entries().stream()
                        .filter(entry ->
                                !section.path().equals(DAEMON) || !entry.name().equals(NAME)))
                .sorted(Comparator.comparingInt(ConfSection.Entry::line))
                .forEach(all::add);
        return all;
    }

    /** Reports sections without a name, and a log file that is enabled but has no path. */
    void check() {
        for (final ConfSection section : nameless) {
            final boolean isDaemon = section.path().equals(DAEMON);
            findings.problem(
                    section.line(),
                    section.path() + "." + (isDaemon ? NAME : SUBSYS),
                    "is not set, must be the name of a " + (isDaemon ? "daemon" : "subsystem"));
        }
        if (logging.isSet("to_file")) {
            logging.notice("to_file", "is the old name of to_logfile");
        }
        if (logging.isSet("syslog_level")) {
            logging.notice("syslog_level", "is the old name of syslog_priority");
        }
        if (isToLogfile(logging) && logging.text("logfile").isEmpty()) {
            logging.notice("to_logfile", "has no effect: logging.logfile is not set");
        }
    }

    private static boolean isToLogfile(final SectionValues values) {
        return values.isOn(values.isSet("to_logfile") ? "to_logfile" : "to_file");
    }

    /** Creates the settings. Must be called only if there are no problems. */
    LoggingConfig build() {
        final List<SubsystemLogging> built = new ArrayList<>();
        subsystems.forEach((tag, values) -> built.add(new SubsystemLogging(tag, targets(values))));
        return new LoggingConfig(targets(logging), logging.isOn("timestamp"), built);
    }

    private LogTargets targets(final SectionValues values) {
        final String path = text(values, "logfile");
        return new LogTargets(
                saying(values, "debug").isOn("debug"),
                saying(values, "to_stderr").isOn("to_stderr"),
                new LogTargets.Logfile(
                        isToLogfile(saying(values, "to_logfile", "to_file")) && !path.isEmpty(),
                        path,
                        LogPriority.of(text(values, "logfile_priority"))),
                new LogTargets.Syslog(
                        saying(values, "to_syslog").isOn("to_syslog"),
                        SyslogFacility.of(text(values, "syslog_facility")),
                        LogPriority.of(text(values, "syslog_priority", "syslog_level"))));
    }

    /** The subsystem if it sets one of {@code keys}; otherwise section logging. */
    private SectionValues saying(final SectionValues values, final String... keys) {
        return Arrays.stream(keys).anyMatch(values::isSet) ? values : logging;
    }

    /** The value of the first of {@code keys} that is set, or the default of the first key. */
    private String text(final SectionValues values, final String... keys) {
        final SectionValues saying = saying(values, keys);
        return saying.text(Arrays.stream(keys).filter(saying::isSet).findFirst().orElse(keys[0]));
    }
}
