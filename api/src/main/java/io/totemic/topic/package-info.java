/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Topics: events in one order for all subscribers, with a bounded history. Begin at {@link io.totemic.topic.Topic}. */
package io.totemic.topic;
