/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

/**
 * How {@code corosync-cmapctl} prints keys.
 *
 * @param isJson whether as JSON, to which the other options do not apply
 * @param isBinary whether with the content of binary values
 * @param isQuiet whether only their values
 */
public record CmapFormat(boolean isJson, boolean isBinary, boolean isQuiet) {}
