/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import java.time.Duration;

/**
 * What a client asks for when it opens a session.
 *
 * @param name by which operators and other clients know it
 */
record SessionWish(String name, Duration timeout) {}
