"""Encrypts what only one browser may read. Its key comes from its cookie, which is never stored."""

import base64
import hashlib
import json
from collections.abc import Mapping
from typing import Any

from nacl.exceptions import CryptoError
from nacl.public import PrivateKey, PublicKey, SealedBox


class BrowserKey:
    """A browser's key pair, for the length of one of its requests."""

    def __init__(self, token: str) -> None:
        self._key = PrivateKey(hashlib.blake2s(token.encode(), person=b"replies").digest())
        self.public = bytes(self._key.public_key).hex()

    def decrypt(self, sealed: str) -> dict[str, Any]:
        """Decrypt the JSON values that `encrypt_for` has encrypted for this browser.

        Nothing is returned of what was encrypted for another of its tokens.
        """
        if not sealed:
            return {}
        try:
            return dict(json.loads(SealedBox(self._key).decrypt(base64.b64decode(sealed))))
        except CryptoError:
            return {}


def encrypt_for(public_key: str, content: Mapping[str, Any]) -> str:
    """Encrypt JSON values for a browser; empty if there is no browser or no content."""
    if not public_key or not content:
        return ""
    box = SealedBox(PublicKey(bytes.fromhex(public_key)))
    return base64.b64encode(box.encrypt(json.dumps(content).encode())).decode()
