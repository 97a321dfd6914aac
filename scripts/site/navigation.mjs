// The navigation, sorted by reader. A page is listed because it lies in a section's folder; `order` only sorts.
import { posix } from "node:path";

const sections = [
  {
    text: "Learn",
    holds: /^docs\/learn\//,
    order: [
      "tutorial",
      "course",
      "lessons",
      "studio",
      "exercises",
      "exercise-guide",
      "replicated-service",
      "moving-shards",
      "maelstrom",
      "semester",
      "hosting",
      "writing-a-lesson",
      "writing-an-exercise",
    ],
    groups: [
      { text: "The exercises' tasks", holds: /^exercises\// },
      { text: "Protocols by topic", holds: /^src\/course\/textbook\/.*README\.md$/ },
    ],
  },
  {
    text: "Test a protocol",
    holds: /^docs\/verify\//,
    order: [
      "tutorial",
      "writing-a-protocol",
      "explore",
      "byzantine",
      "counterexamples",
      "faults",
      "long-searches",
      "processes",
      "programs",
      "databases",
      "existing-service",
      "debugging",
      "track-record",
      "histories",
    ],
  },
  {
    text: "Run a store",
    holds: /^docs\/store\//,
    order: [
      "tutorial",
      "coordination",
      "writing-a-service",
      "embedding",
      "advanced-machines",
      "testing",
      "etcd",
      "access",
      "operations",
      "upgrading",
      "disks",
    ],
  },
  {
    text: "Reference",
    holds: /^(docs\/(reference\/)?[^/]+|CHANGELOG\.md|SECURITY\.md)$/,
    order: [
      "command-line",
      "configuration",
      "deployment",
      "members",
      "backups",
      "monitoring",
      "log",
      "failures",
      "glossary",
      "errors",
      "limits",
      "metrics",
      "performance",
      "platforms",
      "etcd-differences",
      "http",
      "snapshot-format",
    ],
    groups: [
      { text: "Scenarios by topic", holds: /^docs\/reference\/scenarios\// },
      { text: "Known bugs by topic", holds: /^docs\/reference\/known-bugs\// },
    ],
  },
  { text: "API", holds: /^api\/([^/]+|[^/]+\/index\.md)$/, order: ["index", "quorate"] },
  {
    text: "Internals",
    holds: /^(ARCHITECTURE\.md|CONTRIBUTING\.md|(bench|scripts|src|test)\/(?!course\/textbook\/).*README\.md)$/,
    order: ["ARCHITECTURE", "CONTRIBUTING", "README"],
  },
];

function titleOf(path, text) {
  const title = /^# (.+)$/m.exec(text)?.[1];
  if (title === undefined) throw new Error(`${path} has no title: begin it with a line "# Title".`);
  return title.replaceAll("`", "");
}

function linksOf(pages, { holds, order = [] }) {
  const rank = (path) => {
    const index = order.indexOf(posix.basename(path.replace(/(?<=\/.*)\/index\.md$/, ""), ".md"));
    return index === -1 ? order.length : index;
  };
  return [...pages.keys()]
    .filter((path) => path.endsWith(".md") && holds.test(path))
    .sort((one, other) => rank(one) - rank(other))
    .map((path) => ({ text: titleOf(path, pages.get(path)), link: `/${path.replace(/(index)?\.md$/, "")}` }));
}

/** The studio's top bar has the same links: see src/studio/page/top-bar.tsx. */
const studioPages = { Course: "", Rules: "#rules", Glossary: "#glossary", Tour: "#story", Lab: "#lab" };

/** The top bar and the sidebar, in the form of VitePress's default theme. */
export function navigation(pages) {
  const sidebar = sections
    .map(({ groups = [], ...section }) => ({
      text: section.text,
      collapsed: true,
      items: [
        ...linksOf(pages, section),
        ...groups.map((group) => ({ text: group.text, collapsed: true, items: linksOf(pages, group) })),
      ].filter(({ items }) => items?.length !== 0),
    }))
    .filter(({ items }) => items.length > 0);
  const overview = pages.has("README.md") ? [{ text: "Install and run", link: "/README" }] : [];
  // With a target, the browser loads the studio, and VitePress's router does not look for a page of that name.
  const studio = Object.entries(studioPages).map(([text, hash]) => ({
    text,
    link: `/studio/${hash}`,
    target: "_self",
  }));
  const manual = overview.map(({ link }) => ({ text: "Manual", link, activeMatch: "^/." }));
  return { sidebar: [...overview, ...sidebar], nav: [...studio, ...manual] };
}
