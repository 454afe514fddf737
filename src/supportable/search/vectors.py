"""Sentence vectors from a model in a local folder, which search may use to reorder its matches. Needs the extra `vectors`.

The folder holds `tokenizer.json` and `onnx/model.onnx` of a sentence-transformers model with mean pooling. Nothing is downloaded.
"""

from collections.abc import Sequence
from pathlib import Path

from supportable.errors import SupportableError, UsageError
from supportable.files.installation import install_hint

try:
    import numpy as np
    import onnxruntime
    from tokenizers import Tokenizer
except ImportError as error:
    raise UsageError(f"SUPPORTABLE_VECTORS needs the package `{error.name}`", hint=install_hint("vectors")) from None

TOKENS_MAX = 256
TEXTS_MAX = 8
"""A rule's vector is built from this many texts: its sentence and its first example questions."""


class VectorModel:
    """A loaded model; any thread may use it."""

    def __init__(self, folder: Path) -> None:
        try:
            tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
            tokenizer.padding = tokenizer.truncation = None
            self._tokenizer = tokenizer.compile()
            self._session = onnxruntime.InferenceSession(str(folder / "onnx" / "model.onnx"), providers=["CPUExecutionProvider"])
        except Exception as error:  # both libraries raise plain exceptions
            hint = "the folder needs `tokenizer.json` and `onnx/model.onnx`; or unset SUPPORTABLE_VECTORS"
            raise SupportableError(f"the model in `{folder}` cannot be loaded: {error}", hint=hint) from None

    def vector(self, texts: Sequence[str]) -> bytes:
        """Return the mean of the vectors of some texts, at length 1."""
        encoded = [self._tokenizer.encode(text.encode(errors="replace").decode()).ids[:TOKENS_MAX] for text in texts[:TEXTS_MAX]]
        ids, mask = (np.zeros((len(encoded), max(map(len, encoded))), np.int64) for _ in range(2))
        for row, tokens in enumerate(encoded):
            ids[row, : len(tokens)], mask[row, : len(tokens)] = tokens, 1
        inputs = {"input_ids": ids, "attention_mask": mask, "token_type_ids": np.zeros_like(ids)}
        states = self._session.run(None, {wanted.name: inputs[wanted.name] for wanted in self._session.get_inputs()})[0]
        pooled = (states * mask[..., None]).sum(axis=1)
        mean = (pooled / np.linalg.norm(pooled, axis=1, keepdims=True)).mean(axis=0)
        return bytes((mean / np.linalg.norm(mean)).astype(np.float32).tobytes())


def similarity(first: bytes, second: bytes) -> float:
    """Return the cosine of two vectors."""
    return float(np.frombuffer(first, np.float32) @ np.frombuffer(second, np.float32))
