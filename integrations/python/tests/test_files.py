# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The files of a client, as editors save them and as operators replace them. Needs openssl, but no keeper."""

from __future__ import annotations

import contextlib
import pathlib
import ssl
import subprocess
import tempfile
import unittest

from totemic._files import Trust, lines_of


def certificate(name: str) -> str:
    command = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} -keyout /dev/null"
    return subprocess.run(command.split(), capture_output=True, check=True, text=True).stdout


def shake_hands(client: ssl.SSLContext, server: ssl.SSLContext) -> None:
    """Runs until the client has accepted the certificate of the server, or raises its refusal."""
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    near = client.wrap_bio(down, up, server_hostname="keeper")
    for end in (near, server.wrap_bio(up, down, server_side=True)):
        with contextlib.suppress(ssl.SSLWantReadError):
            end.do_handshake()
    near.do_handshake()


class FilesTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = pathlib.Path(folder.name, "file")

    def test_joined_certificates_are_all_trusted(self) -> None:
        text = "\ufeff" + certificate("one").strip() + "\ufeff" + certificate("two")
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            self.file.write_text(text, encoding)
            self.assertEqual(Trust(self.file).context().cert_store_stats()["x509"], 2)

    def test_the_ca_file_is_followed_while_it_can_be_used(self) -> None:
        self.file.write_text(certificate("one"))
        trust = Trust(self.file)
        trust.context()
        self.file.write_text(certificate("two") + certificate("three")[1:])
        self.assertIn("one", str(trust.context().get_ca_certs()[0]["subject"]))
        self.assertRaisesRegex(ValueError, "damaged", Trust(self.file).context)
        self.file.write_text(certificate("two"))
        self.assertIn("two", str(trust.context().get_ca_certs()[0]["subject"]))

    def test_any_certificate_of_the_chain_can_be_the_trusted_one(self) -> None:
        folder = self.file.parent
        for name, issuer in (("root", ""), ("middle", "root"), ("keeper", "middle"), ("sibling", "middle")):
            command = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
            command += f" -addext subjectAltName=DNS:{name}"
            command += f" -CA {issuer}.pem -CAkey {issuer}.key" if issuer else ""
            subprocess.run(command.split(), capture_output=True, check=True, cwd=folder)
        self.file.write_text((folder / "keeper.pem").read_text() + (folder / "middle.pem").read_text())
        server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        server.load_cert_chain(self.file, folder / "keeper.key")
        for name in ("root", "middle", "keeper"):
            with self.subTest(name):
                shake_hands(Trust(folder / f"{name}.pem").context(), server)
        with self.assertRaises(ssl.SSLCertVerificationError):
            shake_hands(Trust(folder / "sibling.pem").context(), server)

    def test_comments_and_encodings_hide_no_token(self) -> None:
        for encoding in ("utf-8-sig", "utf-16", "utf-16-be"):
            self.file.write_text("  # Z\u00fcrich\r\n\r\nthe-token-of-this-year # new", encoding)
            self.assertEqual(lines_of(self.file), ["the-token-of-this-year"])
