/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;

/**
 * Why the consumers or subscribers of a handle get nothing.
 *
 * @param isGone whether the state was destroyed, so that only a new handle helps
 */
@InternalApi
public record Hindrance(String reason, boolean isGone) {}
