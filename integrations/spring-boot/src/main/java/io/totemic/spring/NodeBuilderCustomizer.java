/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.embedded.NodeBuilder;

/**
 * A bean of this type changes the starter's node in code, for example to give it a key from a vault. It is called after
 * the properties were applied, and not with {@code totemic.alone}.
 */
@FunctionalInterface
public interface NodeBuilderCustomizer {
    /** Changes the builder, but does not start it. */
    void customize(NodeBuilder builder);
}
