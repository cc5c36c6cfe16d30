# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The files of a client, which may be replaced while it runs."""

from __future__ import annotations

import base64
import json
import os
import re
import ssl
import threading
from typing import Union

from ._base import LOG

FilePath = Union[str, "os.PathLike[str]"]
_FILE_BYTES_MAX = 1 << 22


def _content_of(path: FilePath) -> bytes:
    with open(path, "rb") as file:
        return file.read(_FILE_BYTES_MAX)


def lines_of(path: FilePath) -> list[str]:
    """The lines that have more than a comment."""
    content = _content_of(path)
    # Files that were joined have byte order marks in the middle too.
    text = content.decode(json.detect_encoding(content), "replace").replace("\ufeff", "")
    lines = (re.sub(r"(^|\s)#.*", "", line).strip() for line in text.splitlines())
    return [line for line in lines if line]


class Trust:
    """The certificates that the CA file has now. While it cannot be used, the last good ones stay."""

    def __init__(self, path: FilePath | None) -> None:
        self._path = path
        self._guard = threading.Lock()
        self._content = b""
        self._contexts: dict[bool, ssl.SSLContext] = {}

    def context(self, checks_name: bool = True) -> ssl.SSLContext:
        with self._guard:
            if not self._contexts:
                self._use(_content_of(self._path) if self._path else b"")
            elif self._path and os.path.isfile(self._path):
                try:
                    if (content := _content_of(self._path)) != self._content:
                        self._use(content)
                except (OSError, ValueError) as unusable:
                    LOG.debug("The last certificates stay, because %s", unusable)
            if checks_name not in self._contexts:
                self._contexts[checks_name] = self._context_of(self._content, checks_name)
            return self._contexts[checks_name]

    def _use(self, content: bytes) -> None:
        self._contexts, self._content = {True: self._context_of(content, True)}, content

    def _context_of(self, content: bytes, checks_name: bool) -> ssl.SSLContext:
        if not self._path:
            context = ssl.create_default_context()
        elif b"BEGIN TRUSTED CERTIFICATE" in content:
            # Only OpenSSL itself can apply the limits in such blocks.
            context = ssl.create_default_context(cafile=self._path)
        else:
            context = ssl.create_default_context(cadata=self._certificates_in(content))
        context.check_hostname = checks_name
        # Since Python 3.13, the default refuses the self-signed certificates that openssl makes.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        # Before Python 3.13, the default trusts only a root, and no other certificate of the CA file. Python 3.9 has
        # no name for OpenSSL's flag.
        context.verify_flags |= getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", 0x80000)
        return context

    def _certificates_in(self, content: bytes) -> bytes:
        """All that matters is ASCII, so this drops byte order marks and the zeros of UTF-16."""
        text = re.sub(rb"(?m)^[ \t]*#.*", b"", re.sub(rb"[\0\x80-\xff]", b"", content))
        blocks = re.findall(rb"-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----", text)
        if not blocks or len(re.findall(rb"(?:BEGIN|END) CERTIFICATE", text)) != 2 * len(blocks):
            raise ValueError(f"{self._path} must have certificates in PEM format, and none of them damaged")
        return b"".join(base64.b64decode(block) for block in blocks)
