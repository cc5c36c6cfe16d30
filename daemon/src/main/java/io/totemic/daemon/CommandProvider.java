/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import java.util.Set;

/** Commands of a module that a node does not need. The launcher puts it on the class path, as a service. */
public interface CommandProvider {
    /** The names of the commands. */
    Set<String> names();

    /** Runs one of them with the arguments after its name, and returns the exit status. */
    int run(String name, String... arguments);
}
