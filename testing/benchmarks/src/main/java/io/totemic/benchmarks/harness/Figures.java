/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.ProcessFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jgroups.Version;

/** Writes figures as JSON, with what they depend on. */
public final class Figures {

    private final Map<String, String> environment;

    private Figures(final Map<String, String> environment) {
        this.environment = environment;
    }

    /** Before the first measurement, since the load is part of the environment. */
    public static Figures begin() throws IOException, InterruptedException {
        final Map<String, String> all = new TreeMap<>();
        all.put("cores", String.valueOf(Runtime.getRuntime().availableProcessors()));
        all.put("corosync", firstLineOf("corosync", "-v"));
        all.put(
                "date",
                LocalDateTime.now(ZoneId.systemDefault())
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toString());
        all.put("jdk", Runtime.version().toString());
        all.put("jgroups", Version.printVersion());
        all.put("kernel", System.getProperty("os.version"));
        all.put("libknet", firstLineOf("dpkg-query", "-W", "-f", "${Version}", "libknet1"));
        all.put("load", ProcessFigures.load());
        all.put(
                "processor",
                Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                        .filter(line -> line.startsWith("model name"))
                        .map(line -> line.substring(line.indexOf(':') + 1).strip())
                        .findFirst()
                        .orElse("unknown"));
        all.put(
                "totemic",
                firstLineOf("git", "-C", System.getProperty("totemic.home", "."), "describe", "--always", "--dirty"));
        return new Figures(all);
    }

    private static String firstLineOf(final String... command) throws InterruptedException {
        final Commands.Output output = Commands.run(List.of(command), Path.of("."));
        return output.status() == 0 ? output.text().lines().findFirst().orElse("") : "not installed";
    }

    /** Writes them to a file, unless that is null; each value is a list of records. */
    public void write(final Path file, final String title, final Map<String, ?> figures) throws IOException {
        if (file != null) {
            final Map<String, Object> all = new LinkedHashMap<>();
            all.put("title", title);
            all.put("environment", environment);
            all.putAll(figures);
            new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(file.toFile(), all);
            System.out.println("written to " + file);
        }
    }
}
