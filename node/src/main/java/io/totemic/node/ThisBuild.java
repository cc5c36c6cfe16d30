/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Release;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** The version and the commit that Maven has written into the jar. Sources without Git have no commit. */
@InternalApi
public final class ThisBuild {

    private static final Properties WRITTEN = read();

    private ThisBuild() {}

    private static Properties read() {
        final Properties written = new Properties();
        try (InputStream file = ThisBuild.class.getResourceAsStream("build.properties")) {
            if (file != null) {
                written.load(file);
            }
        } catch (final IOException unreadable) {
            // A node runs all the same, with an unknown version.
        }
        return written;
    }

    /** What the node tells the others. */
    public static Release release() {
        return Release.of(WRITTEN.getProperty("version", ""), WRITTEN.getProperty("commit", ""));
    }

    /** Such as {@code 0.5.0 (1cdd8fcd)}. Unlike {@link #release}, it keeps a suffix such as {@code -SNAPSHOT}. */
    public static String text() {
        final String version = WRITTEN.getProperty("version", "of an unknown version");
        final String commit = WRITTEN.getProperty("commit", "");
        return commit.matches("[0-9a-f]{40,}") ? version + " (" + commit.substring(0, 8) + ")" : version;
    }
}
