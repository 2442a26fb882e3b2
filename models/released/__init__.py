"""Keep the modules and names of released versions importable for scripts.

Importing one of our packages installs an import hook for that. Our own code uses no old name, so
`thidua`, its workers and the tests remove the hook before they import anything else.

`aliases.txt` is read only when an import or an attribute is missing. After moving or renaming
something that was released, add a row there, in sorted order:

    old.module -> new.module other.module    where the module's missing names are looked for
    module:old -> new                        a renamed name
    module:old -> other.module:new           a name that has moved
    module:old -> ROUTES:practice.show       a handler; the old name takes only the turn
    module:old -> new before=now             also takes a renamed keyword, or several

Python cannot report a missing keyword or class member to us, so these have a table of their own,
`members.txt`, which is applied when a module is imported. Its rows name today's module and
class:

    module:Class.old -> new                  a renamed method or field; keywords may follow
    module:function -> function before=now   a renamed keyword alone; also of `Class.__init__`
    module:Class -> other.module:function    a function that adapts it, or returns its replacement

Code that only scripts need stands in `bot/released`, `handlers/released` and `calls.py`.

Give no row to a protocol that `isinstance` checks: the old name would become a required member.
"""

import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, make_dataclass
from functools import cache, partial, wraps
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from inspect import Signature, signature
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

ALIASES = Path(__file__).with_name("aliases.txt")
MEMBERS = Path(__file__).with_name("members.txt")
NAMES = Path(__file__).with_name("names.txt")
"""Every public name of the first release; functions with their parameters."""

NEVER_RAISED: dict[str, list[str]] = {
    "models.criteria.refusals.LineNeeded": [],
    "models.errors.AlreadyPublished": [],
    "models.errors.NotOverYet": ["due_at"],
    "models.errors_vote.FurtherRoundMade": [],
    "models.year.refusals.NothingToSchedule": [],
}
"""Refusals that nothing raises any more, with their fields: scripts may still name them."""
INSERTED_FIELDS: dict[str, dict[str, object]] = {
    "models.queries.agenda.MotionItem": {"file_name": ""},
    "models.queries.ballot.BallotState": {"sha256": "", "file_name": "", "comment_id": 0},
}
"""Required fields that the second release put between older ones, with a value for old callers."""
_PACKAGES = ("bot.", "handlers.", "models.")


@cache
def read_aliases() -> dict[str, list[str]]:
    """Read the alias table: each old module or `module:name` with its successors."""
    return _read_rows(ALIASES)


@cache
def read_members() -> dict[str, dict[str, list[str]]]:
    """Read the table of members: module -> old name -> today's name and renamed keywords."""
    members: dict[str, dict[str, list[str]]] = {}
    for old, successor in _read_rows(MEMBERS).items():
        module, path = old.split(":")
        members.setdefault(module, {})[path] = successor
    return members


def _read_rows(table: Path) -> dict[str, list[str]]:
    rows = (line.split(" -> ") for line in table.read_text("utf-8").splitlines())
    return {old: successors.split() for old, successors in rows}


@cache  # a class that is made here must be the same one at every import
def find_released(module: str, name: str) -> Any:
    """Return what a released module had under a name that it lacks today."""
    path = f"{module}.{name}"
    if name == "__all__":
        return _list_public_names(module)
    if not name.startswith("_") and not _is_submodule(module, name):
        if path in NEVER_RAISED:
            namespace = {"__module__": __name__, "words": "", "aside": False}
            fields = NEVER_RAISED[path]
            return make_dataclass(name, fields, bases=(Exception,), namespace=namespace, eq=False)
        with suppress(LookupError):
            successor, *keywords = read_aliases().get(f"{module}:{name}", [name])
            value = _accept_old_keywords(_find_successor(module, successor), keywords)
            inserted = INSERTED_FIELDS.get(path)
            return _adapt_constructor(value, inserted) if inserted else value
    raise AttributeError(f"module {module!r} has no attribute {name!r}")


def _is_submodule(package: str, name: str) -> bool:
    """Say whether `from package import name` is about to import a module."""
    folders = vars(sys.modules[package]).get("__path__")
    if folders is None:
        return False
    path = f"{package}.{name}"
    return PathFinder.find_spec(path, folders) is not None or _is_old_module(path)


def _is_old_module(name: str) -> bool:
    return name in read_aliases() or _is_old_package(name)


def _is_old_package(name: str) -> bool:
    return any(old.startswith(f"{name}.") for old in read_aliases())


def _find_successor(module: str, name: str) -> Any:
    """Find today's `name` or `place:name` for a module. Raises LookupError if there is none."""
    place, _, today = name.rpartition(":")
    if place.isupper():
        return getattr(import_module("handlers.routing_tables"), place)[today]
    if place:
        return getattr(import_module(place), today)
    if today in (own := vars(sys.modules[module])):
        return own[today]
    if (routes := _select_own_routes(module, today)) is not None:
        return routes
    for successor in map(import_module, read_aliases().get(module, ())):
        if hasattr(successor, today):
            return getattr(successor, today)
    raise LookupError(name)


def _select_own_routes(module: str, name: str) -> dict[str, Any] | None:
    """Return a feature's part of a routing table; up to 0.3.0 each had its own dictionaries."""
    has_whole_tables = module in {"handlers.on", "handlers.tables"}
    if not module.startswith("handlers.") or has_whole_tables or not name.isupper():
        return None
    (today,) = read_aliases().get(f"handlers.routing_tables:{name}", [name])
    table = getattr(import_module("handlers.on"), today, None)
    if not isinstance(table, dict | set):
        return None
    owners = {import_module(x).__name__ for x in (module, *read_aliases().get(module, ()))}
    if isinstance(table, set):
        return dict.fromkeys(table.intersection(_select_own_routes(module, "LETTERS") or ()), True)
    return {key: x for key, x in table.items() if getattr(x, "func", x).__module__ in owners}


def _list_public_names(module: str) -> list[str]:
    """List the names for `import *`, the old ones among them."""
    lines = NAMES.read_text("utf-8").splitlines()
    paths = (line.partition("(")[0].rpartition(".") for line in lines)
    if first_release := [name for owner, _, name in paths if owner == module]:
        return first_release  # today's merged modules hold more, which would clash
    aliases = read_aliases()
    names = {name for name in vars(sys.modules[module]) if not name.startswith("_")}
    names.update(old.partition(":")[2] for old in aliases if old.startswith(f"{module}:"))
    for successor in aliases.get(module, ()):
        names.update(import_module(successor).__all__)
    return sorted(names)


def _adapt_constructor(current: type, inserted: dict[str, object]) -> type:
    """Make an alias of a class that can also be called without the inserted fields."""
    parameters = signature(current).parameters.values()
    released = Signature([parameter for parameter in parameters if parameter.name not in inserted])

    class Alias(type):
        __signature__ = released

        def __call__(cls, *args: object, **kwargs: object) -> object:
            with suppress(TypeError):  # a call that gives the inserted fields passes unchanged
                args, kwargs = (), inserted | released.bind(*args, **kwargs).arguments
            return current(*args, **kwargs) if cls is alias else super().__call__(*args, **kwargs)

        def __instancecheck__(cls, instance: object) -> bool:
            return issubclass(type(instance), current if cls is alias else cls)

    alias = Alias(current.__name__, (current,), {})
    return alias


def _accept_old_keywords(function: Any, pairs: Sequence[str]) -> Any:
    """Let a function take the old keyword of each `before=now` pair too."""
    if not pairs:
        return function
    renamed = dict(pair.split("=") for pair in pairs)

    @wraps(function)
    def call(*args: object, **kwargs: object) -> Any:
        for before, now in renamed.items():
            if before in kwargs:  # it wins, since `dataclasses.replace` passes both
                kwargs[now] = kwargs.pop(before)
        return function(*args, **kwargs)

    return call


def also_accepts(successor: Callable[..., Any]) -> Callable[[Any], Callable[..., Any]]:
    """Decorate an adapter, so that a call that does not fit it goes to today's function.

    A later release may have offered today's parameters under the old name. A call fits if it binds,
    and each argument that is annotated with one of our classes is an instance of it.
    """

    def decorate(adapter: Any) -> Callable[..., Any]:
        parameters = signature(adapter)
        classes = {
            name: annotation
            for name, annotation in adapter.__annotations__.items()
            if isinstance(annotation, type) and annotation.__module__.startswith(_PACKAGES)
        }

        def fits(*args: object, **kwargs: object) -> bool:
            try:
                given = parameters.bind(*args, **kwargs).arguments
            except TypeError:
                return False
            return all(
                isinstance(value, classes.get(name, object)) for name, value in given.items()
            )

        @wraps(adapter)
        def call(*args: object, **kwargs: object) -> Any:
            return (adapter if fits(*args, **kwargs) else successor)(*args, **kwargs)

        return call

    return decorate


@dataclass(frozen=True)
class _RenamedMember:
    """The old name of a method or field. It follows a subclass that overrides the new name."""

    name: str
    keywords: Sequence[str]

    def __get__(self, instance: object, owner: type) -> object:
        member = getattr(owner if instance is None else instance, self.name)
        return _accept_old_keywords(member, self.keywords)

    def __set__(self, instance: object, value: object) -> None:
        setattr(instance, self.name, value)


def _add_old_members(module: ModuleType) -> None:
    """Apply the rows that the table of members has for a module."""
    for path, (today, *keywords) in read_members().get(module.__name__, {}).items():
        class_name, _, old = path.rpartition(".")
        owner = getattr(module, class_name) if class_name else module
        if ":" in today:
            setattr(owner, old, resolve_name(today)(getattr(owner, old)) or getattr(owner, old))
        elif old == today:
            setattr(owner, old, _accept_old_keywords(getattr(owner, old), keywords))
        else:
            setattr(owner, old, _RenamedMember(today, keywords))


class _OldModuleLoader(Loader):
    """Asked by `import` after all others: makes a module that has nothing but old names."""

    def find_spec(
        self, name: str, _path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if not name.startswith(_PACKAGES) or not _is_old_module(name):
            return None
        return ModuleSpec(name, self, is_package=_is_old_package(name))

    def exec_module(self, module: ModuleType) -> None:
        """Let the module look its names up."""
        vars(module)["__getattr__"] = partial(find_released, module.__name__)


class _AliasLoader(SourceFileLoader):
    """Loads one of our modules, then adds the look-up of old names, unseen by mypy."""

    @classmethod
    def find_spec(
        cls, name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name.startswith(_PACKAGES) else None
        if spec is not None and spec.origin is not None and type(spec.loader) is SourceFileLoader:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        _add_old_members(module)
        if self.name == "handlers.routing_tables":
            features = (x for x in vars(module).values() if isinstance(x, ModuleType))
            vars(module)["FEATURES"] = tuple(features)
        vars(module).setdefault("__getattr__", partial(find_released, self.name))


_OLD_MODULES = _OldModuleLoader()


def keep_released_names() -> None:
    """Make the old names importable; call it once, when the package is imported."""
    sys.meta_path.insert(0, _AliasLoader)
    sys.meta_path.append(_OLD_MODULES)


def has_import_hook() -> bool:
    """Say whether this process offers the old names."""
    return _OLD_MODULES in sys.meta_path


def remove_import_hook() -> None:
    """Let every module that is imported from now on be just what its source says."""
    if has_import_hook():
        sys.meta_path.remove(_AliasLoader)
        sys.meta_path.remove(_OLD_MODULES)
