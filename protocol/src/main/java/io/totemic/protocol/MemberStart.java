/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;

/**
 * The process that a node has on a ring.
 *
 * @param life a random number that differs with each start of the node
 */
@InternalApi
public record MemberStart(NodeId node, long life) {}
