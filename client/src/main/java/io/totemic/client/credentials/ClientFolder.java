/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A folder for clients or operators, as {@code totemic setup} writes it. */
@InternalApi
public record ClientFolder(Path path) {

    /** Names the folder for commands, Spring and Python. */
    public static final String VARIABLE = "TOTEMIC_CLIENT_FOLDER";

    /** Has a URL on each line. */
    public Path serversFile() {
        return path.resolve("servers");
    }

    public Path caFile() {
        return path.resolve("ca.crt");
    }

    public Path tokenFile() {
        return path.resolve("token");
    }

    /**
     * The URLs of the keepers.
     *
     * @throws IllegalArgumentException if there are none
     */
    public List<String> servers() {
        final String text;
        try {
            text = SavedText.decode(SavedText.read(serversFile()));
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException(
                    path + " must be a readable folder for clients, as totemic setup writes it: " + unreadable,
                    unreadable);
        }
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(serversFile() + " cannot be used: " + SavedText.UNMARKED);
        }
        final List<String> urls = new ArrayList<>();
        for (final String line : text.lines().toList()) {
            for (final String url : line.split("#", -1)[0].split(",", -1)) {
                if (!url.isBlank()) {
                    urls.add(url.strip());
                }
            }
        }
        if (urls.isEmpty()) {
            throw new IllegalArgumentException(serversFile() + " must have a URL such as https://host:7627");
        }
        return urls;
    }
}
