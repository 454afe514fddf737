"""Evaluate a pack of a vendor's rules for Arrow batches of a fleet.

`compile_tables(pack).masks(batch)` gives the outcome of every clause (rule) for every row. A clause has two conditions,
`applies` and `requires`, each of which is true, false or unknown:

    applies   requires            outcome
    true      true                it holds, and is in none of the masks below
    true      false               `failed`
    true      unknown             `unknown`
    unknown   false or unknown    `unknown`
    unknown   true                `harmless`
    false     anything            `absent`

A *mask* has a bit for each clause, in 64-bit *words*. Bits follow the order of `CompiledTables.clauses`, which puts requirements first and
so differs from pack order. A *rank* says how far a failed requirement lowers the vendor's grade of support, its *tier*: 0 is the best tier,
and higher is worse.

For example, a pack requires service pack 2 (or else rank 1) and fencing (or else rank 2). The worse rank comes first, so fencing has bit 0.
A row with service pack 1 that says nothing about fencing gets `failed` 0b10 and `unknown` 0b01.

The tables have the truth of each test of a field for each class of its values, and `truths.py` combines those. The result is exact in
three-valued logic. It is tested against the compiled and the reference evaluator, and calls neither.
"""

from collections.abc import Iterable, Mapping, Sequence
from itertools import batched
from typing import Any, NamedTuple

from supportable.fleet.engines import not_installed

try:
    import numpy as np
    import pyarrow  # noqa: F401 - only to report that it is missing
except ImportError as error:
    raise not_installed(str(error.name), "fleet") from None

from numpy.typing import NDArray

from supportable.fleet.engines.truths import BatchTruths
from supportable.policy.engine.clauses import Clause, Pack, conditions_read
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.engine.value_classes import ValueClasses, classes_read

Words = NDArray[np.uint64]
_BIT_VALUES = np.array([1 << bit for bit in range(64)], np.uint64)


class ClauseMasks(NamedTuple):
    """The clause masks of all rows: arrays of 64-bit words of shape `[words, rows]`, with bits in the order of `CompiledTables.clauses`.

    `surely` marks the requirements that definitely apply, and `absent` the clauses that do not apply.
    """

    surely: Words
    failed: Words
    unknown: Words
    harmless: Words
    absent: Words


class CompiledTables(NamedTuple):
    """A compiled pack; it can be pickled. `clauses` holds the clauses in bit order, and `order` their indices in the pack."""

    pack: Pack
    clauses: tuple[Clause, ...]
    order: tuple[int, ...]
    classes: Mapping[str, ValueClasses]
    words: int
    ranks: tuple[tuple[int, Words], ...]
    """Each rank with the requirements of that rank or a worse one; in the example above, (1, 0b11) and (2, 0b01)."""
    requirements: Words
    """The clauses of the kind `requirement`."""

    def masks(self, batch: Any) -> ClauseMasks:
        """Return the outcomes for a batch whose columns have the right types (`arrow.check_columns`), by the table above."""
        truths = BatchTruths(batch, self.classes, {matrix.id: matrix for matrix in self.pack.matrices})
        masks = ClauseMasks(*np.zeros((len(ClauseMasks._fields), self.words, batch.num_rows), np.uint64))
        for word, clauses in enumerate(batched(self.clauses, 64, strict=False)):
            applies = np.stack([truths.of(clause.applies) for clause in clauses])
            # A clause that requires nothing holds where it applies, and is unknown where that is.
            requires = np.stack([truths.of(clause.requires or clause.applies) for clause in clauses])
            surely, perhaps = applies == CODE_TRUE, applies == CODE_UNKNOWN
            masks.surely[word] = _to_word(surely) & self.requirements[word]
            masks.failed[word] = _to_word(surely & (requires == CODE_FALSE))
            masks.unknown[word] = _to_word((surely & (requires == CODE_UNKNOWN)) | (perhaps & (requires != CODE_TRUE)))
            masks.harmless[word] = _to_word(perhaps & (requires == CODE_TRUE))
            masks.absent[word] = _to_word(applies == CODE_FALSE)
        return masks


def _to_word(flags: NDArray[np.bool_]) -> Words:
    """Pack the flags of up to 64 clauses, of shape `[clauses, rows]`, into one word for each row."""
    word: Words = np.einsum("c,cr->r", _BIT_VALUES[: len(flags)], flags)
    return word


def compile_tables(pack: Pack) -> CompiledTables:
    """Return the tables of a pack that type-checks."""
    order = _in_bit_order(pack)
    clauses = tuple(pack.clauses[index] for index in order)
    conditions = (condition for clause in clauses for condition in conditions_read(clause, pack.matrices))
    words = max(1, (len(clauses) + 63) // 64)
    requirements = [bit for bit, clause in enumerate(clauses) if clause.kind == "requirement"]
    return CompiledTables(
        pack=pack,
        clauses=clauses,
        order=tuple(order),
        classes=classes_read(conditions, {matrix.id: matrix for matrix in pack.matrices}),
        words=words,
        ranks=_mask_ranks(pack, clauses, words),
        requirements=mask_of(requirements, words),
    )


def _mask_ranks(pack: Pack, clauses: Sequence[Clause], words: int) -> tuple[tuple[int, Words], ...]:
    """Return each rank at which a requirement caps the tier, with the mask of the requirements of that rank or a worse one."""
    ranks = [_tier_rank(pack, clause) for clause in clauses]
    masks = []
    for least in sorted(set(ranks) - {0}):
        bits = [bit for bit, rank in enumerate(ranks) if rank >= least]
        masks.append((least, mask_of(bits, words)))
    return tuple(masks)


def _in_bit_order(pack: Pack) -> list[int]:
    """Return the indices of the requirements, worst rank first, then of the recommendations, and then of all other clauses."""
    kinds = {"requirement": 0, "recommendation": 1}

    def kind_and_rank(index: int) -> tuple[int, int]:
        clause = pack.clauses[index]
        return kinds.get(clause.kind, 2), -_tier_rank(pack, clause)

    return sorted(range(len(pack.clauses)), key=kind_and_rank)


def _tier_rank(pack: Pack, clause: Clause) -> int:
    return pack.tier_rank(clause.caps) if clause.kind == "requirement" and clause.caps else 0


def mask_of(bits: Iterable[int], words: int) -> Words:
    """Return the words in which these bits are set."""
    flags = np.zeros(64 * words, np.bool_)
    flags[list(bits)] = True
    return np.packbits(flags, bitorder="little").view(np.uint64)


def find_highest_ranks(ranks: tuple[tuple[int, Words], ...], mask: Words) -> NDArray[np.uint8]:
    """Return the highest rank that has a bit in the mask, or 0 if none has; `ranks` must be in ascending order."""
    top_ranks = np.zeros(mask.shape[1], np.uint8)
    for rank, bits in ranks:
        reached = np.zeros(mask.shape[1], np.bool_)
        for word, word_bits in enumerate(bits):
            if word_bits:
                reached |= (mask[word] & word_bits) != 0
        top_ranks[reached] = rank
    return top_ranks
