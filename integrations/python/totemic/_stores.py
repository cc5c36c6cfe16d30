# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Stores, whose maps one transaction can span."""

from __future__ import annotations

from typing import Any, Callable, NoReturn, TypeVar
from uuid import UUID

from ._base import require
from ._context import Context
from ._maps import Map
from ._transactions import Transaction

_Result = TypeVar("_Result")
_KEY_TYPES: tuple[type, ...] = (str, int, UUID)


class Store:
    """Several maps in one state. Its map `balances` is the keys `balances/...` of the plain map with its name."""

    def __init__(self, context: Context, name: str) -> None:
        self._given_name = name
        self._whole = Map(context, "map", name)
        self.name = self._whole.name

    def map(self, name: str, key_type: type[str | int | UUID] = str) -> Map:
        """Its keys are str, int or UUID, and are stored as text. `items` and `watch` return them as `key_type`."""
        require(isinstance(name, str), "name", name, "a str")
        if not name or "/" in name:
            raise ValueError(f"the name of a map in a store is {name!r}, must not be empty or have a slash")
        if key_type not in _KEY_TYPES:
            raise ValueError(f"key_type is {key_type!r}, must be str, int or UUID")
        return _MapOfStore(self, name, key_type)

    def transact(self, function: Callable[[Transaction], _Result]) -> _Result:
        """Like `Map.transact`, for all maps of this store."""
        return self._whole.transact(function)

    def set_limit(self, size: int) -> None:
        """Sets how many bytes its maps may hold together. 0 brings the default back."""
        self._whole.set_limit(size)

    def limit(self) -> int:
        """What `set_limit` has stored, as this client's node knows it; 0 for the default."""
        return self._whole.limit()

    def destroy(self) -> None:
        """Erases all its maps on all nodes, which must all be up. A new object from the client creates it again."""
        self._whole.destroy()


class _MapOfStore(Map):
    def __init__(self, store: Store, name: str, key_type: type[str | int | UUID]) -> None:
        super().__init__(store._whole._context, "map", store._given_name)
        self._whole = store._whole
        self._start = name + "/"
        self._key_type = key_type
        self._title = f"map {name} in store {store.name}"

    def _stored_key(self, key: object) -> str:
        # Any other key would be stored, and then fail each listing of the map.
        kinds = _KEY_TYPES if self._key_type is str else (self._key_type,)
        if type(key) not in kinds:
            raise TypeError(
                f"a key of {self._title} must be {' or '.join(each.__name__ for each in kinds)}, but {key!r:.80} is of"
                f" type {type(key).__name__}: convert it, or give store.map another key_type"
            )
        return self._start + str(key)

    def _stored_prefix(self, prefix: str | None) -> str:
        return self._start + (super()._stored_prefix(prefix) or "")

    def _given_key(self, stored: Any) -> Any:
        text = stored.removeprefix(self._start)
        try:
            return self._key_type(text)
        except ValueError:
            raise TypeError(
                f"{self._title} has the key {text!r:.80}, which is no {self._key_type.__name__}: open the map with str"
                " as its key_type, to read or remove that entry"
            ) from None

    def _may_create(self) -> bool:
        return self._whole._may_create()

    def _on_exists(self) -> None:
        self._whole._on_exists()

    def set_limit(self, size: int) -> NoReturn:
        raise TypeError(f"the maps of store {self.name} share one limit: call set_limit of the store")

    def destroy(self) -> NoReturn:
        raise TypeError(f'a map of store {self.name} cannot be destroyed alone: call remove_prefix("") to empty it')
