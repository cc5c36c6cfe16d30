/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * HTTPS, and who may change something. {@link io.totemic.management.access.AccessSettings} names the files, all of
 * which may be replaced while the server runs. Nothing here knows the routes or the node.
 */
package io.totemic.management.access;
