# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The modules of the package form no circle. Needs no keeper."""

from __future__ import annotations

import ast
import graphlib
import pathlib
import unittest

import totemic


def imports_of(source: str) -> set[str]:
    """Also those in functions and under TYPE_CHECKING. An import of the package itself counts as one of __init__."""
    names = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            names += [each.name for each in node.names]
        elif isinstance(node, ast.ImportFrom):
            names.append(".".join(filter(None, ["totemic" if node.level else None, node.module])))
    return {[*name.split("."), "__init__"][1] for name in names if name.split(".")[0] == "totemic"}


def check_layers(sources: dict[str, str]) -> None:
    graphlib.TopologicalSorter({name: imports_of(source) for name, source in sources.items()}).prepare()


class LayersTest(unittest.TestCase):
    def test_the_modules_form_no_circle(self) -> None:
        files = pathlib.Path(totemic.__file__).parent.glob("*.py")
        sources = {file.stem: file.read_text(encoding="utf-8") for file in files}
        self.assertIn("_session", imports_of(sources["_client"]))
        check_layers(sources)

    def test_a_hidden_circle_is_found(self) -> None:
        for back in (
            "if TYPE_CHECKING:\n    from ._a import A",
            "def late():\n    import totemic._a",
            "from totemic._a import A",
            "from . import A",
        ):
            sources = {"__init__": "from ._a import A", "_a": "from ._b import B", "_b": back}
            self.assertRaises(graphlib.CycleError, check_layers, sources)
