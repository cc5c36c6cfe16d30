/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;

/**
 * Provides the classes and resources of its parent, but only those manifests that are in Pekko's jars. At the start of
 * an actor system, Pekko reads every manifest on the class path to compare the versions of its modules. That of Bouncy
 * Castle is signed and lists six thousand files, whose signature is verified when it is read.
 */
final class PekkoManifests extends ClassLoader {

    private static final String MANIFEST = "META-INF/MANIFEST.MF";

    PekkoManifests(final ClassLoader parent) {
        super(parent);
    }

    @Override
    public Enumeration<URL> getResources(final String name) throws IOException {
        final Enumeration<URL> all = super.getResources(name);
        return name.equals(MANIFEST)
                ? Collections.enumeration(Collections.list(all).stream()
                        .filter(PekkoManifests::isOfPekko)
                        .toList())
                : all;
    }

    private static boolean isOfPekko(final URL manifest) {
        return manifest.toString().contains("/pekko-");
    }
}
