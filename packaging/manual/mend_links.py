#!/usr/bin/python3 -B
"""mend_links.py PACKAGE: in the Markdown files of a package, shows a link as a path if the package lacks its target."""

import re
import sys
from functools import partial
from pathlib import Path

from hook import CODE_OR_LINK, path_as_text, target


def mended(package: Path, page: Path, link: re.Match[str]) -> str:
    if not link["path"] or (page.parent / link["path"]).exists():
        return link[0]
    return path_as_text(link, target(str(page.relative_to(package)), link["path"]))


def mend(package: Path) -> None:
    for page in package.rglob("*.md"):
        page.write_text(CODE_OR_LINK.sub(partial(mended, package, page), page.read_text()))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    mend(Path(sys.argv[1]))
