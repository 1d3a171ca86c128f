// Fails if the first hit of a query in searches.txt is on another page. With queries as arguments, it prints their first hits.
import { readFileSync } from "node:fs";
import { searchIn } from "../../target/site/html/assets/search.js";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const search = searchIn(JSON.parse(read("../../target/site/html/assets/search-records.json")));
const firstHits = (query) => search(query).slice(0, 5).map((record) => `\n  ${record.url}`).join("");

const queries = process.argv.slice(2);
for (const query of queries) console.log(query + firstHits(query));

if (queries.length === 0) {
  for (const line of read("searches.txt").split("\n").filter((each) => /^[^#]/.test(each))) {
    const [query, page] = line.split(": ");
    if (search(query)[0]?.url.split("#")[0] === page) continue;
    console.error(`dev/site/searches.txt: "${query}" must find ${page} first. Use its words in a heading there. It finds:${firstHits(query)}`);
    process.exitCode = 1;
  }
}
