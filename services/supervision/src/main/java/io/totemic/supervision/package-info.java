/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * An actor that is restarted when it fails or no longer answers, and that can be made to run only with quorum. Start at
 * {@code Supervised}.
 */
package io.totemic.supervision;
