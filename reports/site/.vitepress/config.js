/** The settings of VitePress. `npm run site` first writes dist/sources, as ../sources.ts describes. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { defineConfig } from 'vitepress';

const { base, sidebar, listed, scenarios } = JSON.parse(readFileSync('dist/sources/site.json', 'utf8'));

/** The anchor that GitHub gives a heading, because the links in the documents are written for it. */
const slugify = (heading) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/** Lets `change` edit the HTML of each token of a type. */
function afterRule(md, type, change) {
  const render = md.renderer.rules[type];
  md.renderer.rules[type] = (tokens, index, options, env, self) =>
    change(render(tokens, index, options, env, self), tokens[index], env);
}

/** With `target`, the router of VitePress leaves a link to the browser. The front door is no page of VitePress. */
function withScenarioLink(html, { content }, { relativePath }) {
  const link = scenarios[relativePath]?.[content]?.replaceAll('&', '&amp;');
  if (link === undefined) return html;
  return `${html}<p class="open-scenario"><a href="${base}#${link}" target="_self">Run this scenario in your browser</a></p>\n`;
}

/** A link to a source file leads to the page that lists it. */
function linkToListings({ tokens, env }) {
  const links = tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open');
  for (const link of links) {
    const [path] = link.attrGet('href').split('#');
    if (listed.includes(posix.join(env.relativePath ?? '', '..', path))) link.attrSet('href', `${path}.md`);
  }
}

/** Gives each cell the name of its column, which the style sheet shows on a phone. */
function nameColumns({ tokens }) {
  let names = [];
  let column = 0;
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'table_open') names = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open')
      names.push(tokens[index + 1].children.map(({ content }) => content).join(''));
    if (token.type === 'td_open') token.attrSet('data-column', names[column++]);
  }
}

function extendMarkdown(md) {
  md.core.ruler.push('columns', nameColumns);
  md.core.ruler.push('listings', linkToListings);
  afterRule(md, 'fence', withScenarioLink);
  // Vue would evaluate `{{ … }}`, which the workflows of GitHub use too.
  for (const type of ['text', 'code_inline']) afterRule(md, type, (html) => html.replaceAll('{', '&#123;'));
}

/** An item of the list of known defects, with its anchor and its title. */
const DEFECT = /<li><a id="([\w-]+)"><\/a><strong>([^<]*: [^<]*)<\/strong>/g;

/**
 * The text for the index, in which each known defect is a section. VitePress removes tags without a trace, which would
 * join the lines of a table's cell, and hide from `tokenize` what is code. U+2063 is an invisible mark for that.
 */
function searchedHtml(markdown, env, md) {
  const html = md.render(markdown, env);
  if (env.frontmatter?.search === false) return '';
  return html
    .replaceAll(/<p class="open-scenario">.*|<span class="lang">\w*<\/span>/g, '')
    .replaceAll(/<br ?\/?>|&(?:#123|quot|lt|gt|amp|#39|#x3C|#x26);/g, ' ')
    .replaceAll(/<code>([^<]*)<\/code>/g, '\u2063$1\u2063')
    .replaceAll(DEFECT, (_, id, title) => `<h3>${title.replaceAll('\n', ' ')}<a href="#${id}"></a></h3>`);
}

/** VitePress sends these functions to the browser as text, so they can use nothing else of this file. */
const words = {
  /**
   * Returns the words, the whole ids of defects, and pairs of neighbouring words, by which a message is found although
   * its words are common. To keep the index small, only titles and code have pairs. A query has no `field`.
   */
  tokenize(text, field) {
    const isQuery = field === undefined;
    // Only the message tells the kind of a pasted error. So drop its file and line, the quoted words and the advice.
    // The page's editor shows neither the place nor `error:`.
    const ERROR = /^(.*\.ya?ml[:\d ]*)?(?:\W*error: |(?=.* expected: ))(.*?)(?:expected:|did you mean|$)/is;
    const [, place, message] = (isQuery && ERROR.exec(text)) || [];
    const kept = message?.replaceAll(/^\w+: |`[^`]*`/g, ' ') ?? text;
    const wordsOf = (part) => part.match(/[\p{L}\p{N}]+/gu) ?? [];
    const ids = kept.match(/\b(?:(?:zookeeper|zabsim|curator|cve-\d+)-\d+|curator\/[a-z-]+)/gi) ?? [];
    // A question quotes no message.
    if (isQuery && /^(?:what|how|why|which|can|does|is there) /i.test(text))
      return [...wordsOf(kept), ...ids];
    const phrases = field === 'text' ? (kept.match(/\u2063[^\u2063]*\u2063/g) ?? []) : [kept];
    const pairs = phrases.map(wordsOf).flatMap((all) => all.slice(1).map((word, at) => `${all[at]} ${word}`));
    // An error that names a YAML file also searches for the title "Scenario errors", so that this page comes first.
    return [...wordsOf(kept), ...ids, ...pairs, ...(place === undefined ? [] : ['scenario errors'])];
  },
  // Readers type whole questions, whose small words would match every section.
  processTerm: (term) =>
    /^(?:an?|and|are|be|by|can|do|does|for|has|here|how|i|if|in|is|it|my|no|not|of|on|or|that|the|there|this|to|what|when|with)$/i.test(
      term,
    )
      ? null
      : term.toLowerCase(),
};

const searchOptions = {
  boostDocument(id, term, { title, titles }) {
    const [, defect] = (id.includes('/history/') && /^(\S+): /.exec(title.toLowerCase())) || [];
    if (defect === term) return 10;
    // The many defects must not hide the manual, so their words count less than the number of an issue.
    if (defect !== undefined) return /^\d{3,}$/.test(term) ? 1 : 0.2;
    // Errors are short and made of common words, so a pair counts more where such a message is quoted.
    if (id.includes('/scenario-errors.') && term.includes(' ')) return 4;
    // A page about the subject comes before a section with the same title in another page.
    return titles.length === 0 ? 2 : 1;
  },
  // Only a long word may have a typing mistake, or be the start of another word. Ids and pairs have to be exact.
  fuzzy: (term) => (/^\p{L}{5,}$/u.test(term) ? 0.2 : false),
  prefix: (term) => /^\p{L}{3,}$/u.test(term),
};

export default defineConfig({
  title: 'Zabsim',
  description: 'A deterministic simulator of an Apache ZooKeeper ensemble.',
  base,
  srcDir: 'dist/sources',
  outDir: 'dist/html',
  cacheDir: 'dist/cache',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // Braces are text in the manual, as in `/job-{n}`, and no attributes.
  markdown: { anchor: { slugify }, attrs: { disable: true }, config: extendMarkdown },
  // The index of the search is one large file, which is loaded at the first search.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    logoLink: { link: base, target: '_self' },
    nav: [
      { text: 'Simulator', link: '/', target: '_self' },
      { text: 'Manual', link: '/reports/manual/README.html', activeMatch: '/reports/manual/' },
    ],
    sidebar,
    outline: [2, 3],
    search: {
      provider: 'local',
      options: { detailedView: true, _render: searchedHtml, miniSearch: { options: words, searchOptions } },
    },
  },
});
