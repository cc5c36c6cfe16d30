/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** What runs a topic on a node. Internal: start at {@link io.totemic.topic.engine.TopicType}. */
package io.totemic.topic.engine;
