# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The files of a client, which may be replaced while it runs."""

from __future__ import annotations

import base64
import os
import re
import ssl
import threading
from typing import Union

from ._base import LOG

FilePath = Union[str, "os.PathLike[str]"]
_FILE_BYTES_MAX = 1 << 22


def _text_of(path: FilePath) -> str:
    """Reads UTF-8, or UTF-16 as PowerShell writes it, without byte order marks."""
    with open(path, "rb") as file:
        content = file.read(_FILE_BYTES_MAX)
    is_little = content[:2] == b"\xff\xfe" or content[1:2] == b"\0"
    is_big = content[:2] == b"\xfe\xff" or content[:1] == b"\0"
    return content.decode("utf-16-le" if is_little else "utf-16-be" if is_big else "utf-8", "replace").replace(
        "\ufeff", ""
    )


def lines_of(path: FilePath) -> list[str]:
    """The lines that have more than a comment."""
    lines = (re.sub(r"(^|\s)#.*", "", line).strip() for line in _text_of(path).splitlines())
    return [line for line in lines if line]


class Trust:
    """The certificates that the CA file has now. While it cannot be used, the last good ones stay."""

    def __init__(self, path: FilePath | None) -> None:
        self._path = path
        self._guard = threading.Lock()
        self._content = b""
        self._context: ssl.SSLContext | None = None

    def context(self) -> ssl.SSLContext:
        with self._guard:
            if self._context is None:
                self._context = self._read()
            elif self._path and os.path.isfile(self._path):
                try:
                    self._context = self._read()
                except (OSError, ValueError) as unusable:
                    LOG.debug("The last certificates stay, because %s", unusable)
            return self._context

    def _read(self) -> ssl.SSLContext:
        if not self._path:
            context = ssl.create_default_context()
        else:
            with open(self._path, "rb") as file:
                content = file.read(_FILE_BYTES_MAX)
            if self._context and content == self._content:
                return self._context
            if b"BEGIN TRUSTED CERTIFICATE" in content:
                # Only OpenSSL itself can apply the limits in such blocks.
                context = ssl.create_default_context(cafile=self._path)
            else:
                context = ssl.create_default_context(cadata=self._certificates_in(content))
            self._content = content
        # Since Python 3.13, the default refuses the self-signed certificates that openssl makes.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context

    def _certificates_in(self, content: bytes) -> bytes:
        """All that matters is ASCII, so this drops byte order marks and the zeros of UTF-16."""
        text = re.sub(rb"(?m)^[ \t]*#.*", b"", re.sub(rb"[\0\x80-\xff]", b"", content))
        blocks = re.findall(rb"-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----", text)
        if not blocks or len(re.findall(rb"(?:BEGIN|END) CERTIFICATE", text)) != 2 * len(blocks):
            raise ValueError(f"{self._path} must have certificates in PEM format, and none of them damaged")
        return b"".join(base64.b64decode(block) for block in blocks)
