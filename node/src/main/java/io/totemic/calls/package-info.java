/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The border between application code and the actors that serve it: calls that always end, threads for callbacks, and
 * flow control for subscribers. Start at {@link io.totemic.calls.PendingCalls}. Internal; knows nothing of rings.
 */
package io.totemic.calls;
