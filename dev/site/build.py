"""Builds docs/ into target/site/html with Zensical. dev/site/build installs the tools and runs it.

Zensical's Markdown differs from GitHub's in lists, tables and anchors. So it gets each page as headings and finished
HTML, and adds the theme, the menu and the tables of contents.
"""

import html
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import links
import pages
from links import DOCS

HERE = Path(__file__).parent
WORK = Path("target/site")
SOURCE = WORK / "source"
INDEX = DOCS / "README.md"
# The first cell of a row in docs/README.md links to a page, and the second one says what the page is for.
ENTRY = re.compile(r'<td[^>]*><a href="([^"]+)">(.*?)</a></td><td[^>]*>(.*?)</td>')
# These pages list every field and every reason. A search finds their rows, which rank below the guides.
LISTS = {DOCS / "reasons.md", *DOCS.glob("kinds/*.md")}
# The pages of these groups of the menu describe no task, so they rank lower too.
BACKGROUND = {"Reference", "Concepts"}
BACKGROUND_WEIGHT = 0.6
ROW_WEIGHT = 0.3
# A reason that several kinds share ranks above the same reason of one kind.
SHARED_REASON_WEIGHT = 0.35
LIBRARIES = {
    "minisearch/dist/es/index.js": "minisearch.js",
    "minisearch/LICENSE.txt": "minisearch.license.txt",
    "stemmer/index.js": "stemmer.js",
    "stemmer/license": "stemmer.license.txt",
    "@mermaid-js/tiny/dist/mermaid.tiny.js": "mermaid.js",
    "@mermaid-js/tiny/LICENSE": "mermaid.license.txt",
}


def main(node_modules: Path) -> None:
    manual = [pages.read(path) for path in sorted(DOCS.rglob("*.md"))]
    if problems := [problem for page in manual for problem in links.problems(page)]:
        sys.exit("\n".join(problems))

    shutil.rmtree(WORK, ignore_errors=True)
    shutil.copytree(DOCS, SOURCE)
    shutil.copytree(HERE / "theme", WORK / "theme")
    shutil.copytree(HERE / "assets", SOURCE / "assets")
    # With this file above them, Node.js reads the scripts of the site as modules.
    shutil.copy(HERE / "package.json", WORK)
    for file, name in LIBRARIES.items():
        shutil.copy(node_modules / file, SOURCE / "assets" / name)
    for page in manual:
        (SOURCE / page.path.relative_to(DOCS)).write_text(source(page), encoding="utf-8")
    records = [record for page in manual for record in search_records(page)]
    (SOURCE / "assets/search-records.json").write_text(json.dumps(records), encoding="utf-8")

    settings = (HERE / "settings.yaml").read_text(encoding="utf-8")
    settings += f"extra: {json.dumps({'repository': links.REPOSITORY})}\nnav: {json.dumps(menu())}\n"
    (WORK / "mkdocs.yml").write_text(settings, encoding="utf-8")
    sys.exit(subprocess.run([sys.executable, "-m", "zensical", "build", "--strict"], cwd=WORK, check=False).returncode)


def source(page: pages.Page) -> str:
    parts = []
    for section in page.sections:
        if section.level:
            title = re.sub(r"([\\`*_\[\]{}#])", r"\\\1", html.escape(section.title, quote=False))
            parts.append(f"{'#' * section.level} {title} {{#{section.anchor}}}")
        parts.append(f"<div>{links.rewritten(page.path, section.html)}</div>")
    if any('class="mermaid"' in section.html for section in page.sections):
        # Without this script, the theme loads Mermaid from another host.
        parts.append(f'<script src="{os.path.relpath(DOCS / "assets/mermaid.js", page.path.parent)}"></script>')
    return "\n\n".join(parts) + "\n"


def menu() -> list[dict[str, Any]]:
    """One group for each heading of docs/README.md. A link to a folder of docs/ stands for the pages in it."""
    groups: list[dict[str, Any]] = [{"All pages": INDEX.name}]
    parent = groups
    for section in pages.read(INDEX).sections:
        entries = [{pages.text_of(title): menu_target(link)} for link, title, _ in ENTRY.findall(section.html)]
        if section.level == 2:
            groups.append({section.title: entries})
            parent = entries
        elif section.level > 2:
            parent.append({section.title: entries})
    return groups


def menu_target(link: str) -> str | list[str]:
    target = links.target_of(INDEX, link)
    if not target.is_relative_to(DOCS) or "#" in link:
        return links.on_site(INDEX, link)
    if target.is_dir():
        return [str(page.relative_to(DOCS)) for page in sorted(target.glob("*.md"))]
    return link


def search_records(page: pages.Page) -> list[dict[str, Any]]:
    """One record for each section, and one for each row that describes a name."""
    if page.path == INDEX:
        return []
    address = links.address(page.path)
    is_list = page.path in LISTS
    group, purpose = index_entry(page.path)
    weight = ROW_WEIGHT if is_list else BACKGROUND_WEIGHT if group in BACKGROUND else 1
    row_weight = SHARED_REASON_WEIGHT if page.path == DOCS / "reasons.md" else ROW_WEIGHT
    records: list[dict[str, Any]] = []
    parents: dict[int, str] = {}
    for section in page.sections[1:]:
        parents = {level: title for level, title in parents.items() if level < section.level}
        above = " › ".join(parents.values())
        parents[section.level] = section.title
        text = pages.text_of(pages.TABLE.sub("", section.html) if is_list else section.html)
        record = {"url": f"{address}#{section.anchor}", "above": above, "title": section.title, "text": text}
        if section.level == 1:
            record |= {"url": address, "purpose": purpose}
        records.append(record | {"weight": weight})
        path = " › ".join(parents.values())
        for row in section.rows:
            # In a guide, the section already has the text of the row.
            record = {"url": f"{address}#{row.anchor}", "above": path, "text" if is_list else "excerpt": row.text}
            records.append(record | {"name": row.name, "weight": row_weight})
    return records


def index_entry(page: Path) -> tuple[str, str]:
    """The group of the page in docs/README.md, and what that says about the page."""
    for section in pages.read(INDEX).sections:
        for link, title, text in ENTRY.findall(section.html):
            if DOCS / link == page:
                return section.title, pages.text_of(f"{title}: {text}")
    return "", ""


if __name__ == "__main__":
    main(Path(sys.argv[1]))
