"""Checks the links of the pages, and says where each one leads on the site."""

import html
import os
import re
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pages

DOCS = Path("docs")
REPOSITORY = "https://github.com/" + os.environ.get("GITHUB_REPOSITORY", "shardwright/shardwright")
REF = os.environ.get("SITE_REF") or "main"
LINK = re.compile(r'(<[a-z]+ (?:[^>]*? )?)(href|src)="([^"]*)"')


def target_of(page: Path, link: str) -> Path:
    path = unquote(urlsplit(link).path)
    return Path(os.path.normpath(page.parent / path)) if path else page


def problems(page: pages.Page) -> list[str]:
    found = []
    for section in page.sections:
        for _, attribute, escaped in LINK.findall(section.html):
            link = html.unescape(escaped)
            if cause := problem(page.path, link, loaded=attribute == "src"):
                found.append(f"{page.path}: {link}: {cause}")
    return found


def problem(page: Path, link: str, loaded: bool) -> str | None:
    parts = urlsplit(link)
    target = target_of(page, link)
    if loaded and (parts.netloc or not target.is_relative_to(DOCS)):
        return "the site loads only its own files. Put this one into docs/images"
    if parts.scheme:
        return None
    if target.is_absolute() or ".." in target.parts or not target.exists():
        return f"the repository has no {target}"
    if parts.fragment and (target.suffix != ".md" or unquote(parts.fragment) not in pages.read(target).anchors):
        return f"{target} has no such heading or anchor"
    return None


def on_site(page: Path, link: str) -> str:
    """The site has the files of docs/. Links to other files, and to folders, lead to the repository."""
    parts = urlsplit(link)
    if parts.scheme or not parts.path:
        return link
    target = target_of(page, link)
    fragment = f"#{parts.fragment}" if parts.fragment else ""
    if target.is_dir():
        return f"{REPOSITORY}/tree/{REF}/{target}"
    if not target.is_relative_to(DOCS):
        return f"{REPOSITORY}/blob/{REF}/{target}{fragment}"
    return os.path.relpath(DOCS / address(target), page.parent) + fragment


def address(file: Path) -> str:
    path = file.relative_to(DOCS)
    if path.name == "README.md":
        return str(path.with_name("index.html"))
    return str(path.with_suffix(".html") if path.suffix == ".md" else path)


def rewritten(page: Path, markup: str) -> str:
    return LINK.sub(lambda link: f'{link[1]}{link[2]}="{html.escape(on_site(page, html.unescape(link[3])))}"', markup)
