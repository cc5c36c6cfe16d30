/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * The class loader of simulated actor systems. Each system reads the manifests of all jars to compare the versions of
 * Pekko's modules, which takes half of its start. So only the first one is shown any.
 */
final class ManifestsOnce extends ClassLoader {

    private static ManifestsOnce last;

    private volatile boolean hasShown;

    private ManifestsOnce(final ClassLoader parent) {
        super(parent);
    }

    /** For the classes of the calling thread. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static synchronized ClassLoader ofThread() {
        final ClassLoader context = Thread.currentThread().getContextClassLoader();
        if (last == null || last.getParent() != context) {
            last = new ManifestsOnce(context);
        }
        return last;
    }

    @Override
    public Enumeration<URL> getResources(final String name) throws IOException {
        if (name.equals(JarFile.MANIFEST_NAME)) {
            if (hasShown) {
                return Collections.emptyEnumeration();
            }
            hasShown = true;
        }
        return super.getResources(name);
    }
}
