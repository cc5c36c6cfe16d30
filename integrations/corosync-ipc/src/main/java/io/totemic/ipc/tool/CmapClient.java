/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.tool;

import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Carries out those calls of {@code corosync-cmapctl} that read files, as several calls with one answer each. */
final class CmapClient {

    /** One more than a value can have, so that the node refuses what is too long. */
    private static final int VALUE_BYTES = 16 * 1024 + 1;

    private final List<String> map;

    /** {@code isStatistics} selects the map. */
    CmapClient(final boolean isStatistics) {
        map = isStatistics ? List.of("-m", "stats") : List.of();
    }

    /** Sets a key; the value of type {@code bin} is the name of a file. Returns the exit status. */
    int set(final String key, final String type, final String value) throws IOException {
        if (!type.equals("bin")) {
            return call("-s", key, type, value);
        }
        try (InputStream file = value.equals("-") ? System.in : Files.newInputStream(Path.of(value))) {
            return call("-s", key, ToolProtocol.HEXADECIMAL, HexFormat.of().formatHex(file.readNBytes(VALUE_BYTES)));
        } catch (final IOException unreadable) {
            return ToolClient.print(ToolAnswer.failed("Can't open input file: " + reason(unreadable) + "\n"));
        }
    }

    /** Sets and deletes the keys in a file, until one cannot be set. Returns the exit status. */
    int load(final String file) throws IOException {
        final String text;
        try {
            text = Files.readString(Path.of(file));
        } catch (final IOException unreadable) {
            return ToolClient.print(new ToolAnswer("", "Couldn't open file.: " + reason(unreadable) + "\n", 0));
        }
        int status = 0;
        for (final String line : text.lines().toList()) {
            if (status == 0 && !line.isBlank() && !line.stripLeading().startsWith("#")) {
                status = apply(line.stripLeading().split(" +"));
            }
        }
        return status;
    }

    private int apply(final String[] words) throws IOException {
        final String key = words[0];
        if (key.startsWith("^^")) {
            return call("-D", key.substring(2));
        }
        if (key.startsWith("^")) {
            call("-d", key.substring(1));
            return 0;
        }
        return words.length < 3
                ? ToolClient.print(ToolAnswer.failed("Both type and value for key " + key + " are required\n"))
                : set(key, words[1], words[2]);
    }

    private int call(final String action, final String... operands) throws IOException {
        final List<String> arguments = new ArrayList<>(map);
        arguments.add(action);
        arguments.add("--");
        arguments.addAll(List.of(operands));
        return ToolClient.print(ToolClient.answer(ToolProtocol.CMAPCTL, arguments));
    }

    /** The reason as C programs print it. */
    private static String reason(final IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        return failure instanceof AccessDeniedException ? "Permission denied" : failure.getMessage();
    }
}
