"""Converts a Word 97–2003 file to .docx with LibreOffice, where that is installed."""

import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from handlers.documents.readers.limits import MOST_CHARACTERS, check_limit
from handlers.documents.unsupported_formats import count_doc_characters
from models.shared.refusals import OldWordUnreadable

_PROGRAMS = ("soffice", "libreoffice", "/Applications/LibreOffice.app/Contents/MacOS/soffice")
_SETTINGS = """<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
<prop oor:name="DisableMacrosExecution"><value>true</value></prop>
<prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
</item></oor:items>"""
"""A document may neither run code nor have the server fetch the pictures that it links to."""


def find_libreoffice() -> str | None:
    """Return the path of LibreOffice; None if it is not installed."""
    return next(filter(None, map(shutil.which, _PROGRAMS)), None)


def convert_doc(content: bytes) -> bytes:
    """Return the file as .docx; the calling worker limits the time. Raises OldWordUnreadable."""
    check_limit(count_doc_characters(content), MOST_CHARACTERS)
    program = find_libreoffice()
    if program is None:
        raise OldWordUnreadable
    with TemporaryDirectory() as folder:
        source = Path(folder, "file.doc")
        profile = Path(folder, "profile")
        source.write_bytes(content)
        (profile / "user").mkdir(parents=True)  # its own, or it would join a running LibreOffice
        (profile / "user" / "registrymodifications.xcu").write_text(_SETTINGS, "utf-8")
        command = [program, f"-env:UserInstallation={profile.as_uri()}", "--headless"]
        command += ["--infilter=MS Word 97", "--convert-to", "docx", "--outdir", folder]
        try:
            subprocess.run(  # noqa: S603 - no argument comes from the sender
                [*command, source], stdin=subprocess.DEVNULL, capture_output=True, check=True
            )
            return source.with_suffix(".docx").read_bytes()
        except OSError, subprocess.CalledProcessError:
            raise OldWordUnreadable from None
