import { Marked } from 'marked'
import MiniSearch from 'minisearch'

const docs = '../../../docs/'
const texts = import.meta.glob<string>('../../../docs/{README,{counter,office,operating,reference}/*}.md', {
  eager: true,
  query: '?raw',
  import: 'default',
})
const pictures = import.meta.glob<string>('../../../docs/pictures/*.png', {
  eager: true,
  query: '?url',
  import: 'default',
})

/** The manual's index. */
export const contents = 'README'

/** The path under `docs` that a link on a page leads to. */
const resolved = (link: string, page: string) =>
  new URL(link, `file:///docs/${page}`).pathname.replace('/docs/', '')

/**
 * A page of the manual, such as `counter/selling`, as HTML. A link into the manual has its address in `data-page`.
 * Other links become plain text: they lead to the source code or the internet.
 */
export function pageAsHtml(page: string): string {
  const marked = new Marked({
    renderer: {
      link({ href, tokens }) {
        const words = this.parser.parseInline(tokens)
        const target = resolved(href, page).replace(/\.md$/, '')
        if (!(`${docs}${target}.md` in texts)) return words
        const anchor = /#.+/.exec(href)?.[0] ?? ''
        return `<button type="button" data-page="${target}${anchor}">${words}</button>`
      },
    },
    walkTokens(token) {
      if (token.type === 'image') token.href = pictures[docs + resolved(token.href, page)] ?? ''
    },
  })
  return marked.parse(textOf(page), { async: false })
}

const textOf = (page: string) => (texts[`${docs}${page}.md`] ?? '').split('\n## For engineers')[0] ?? ''

/** A part of a page, from one heading to the next. `place` counts the page's headings from 0. */
export interface Part {
  page: string
  place: number
  pageTitle: string
  title: string
}

/** A page, scrolled to one of its headings. */
export type Spot = Pick<Part, 'page' | 'place'>

/** Where an address such as `office/codes#add-an-article` leads. Anchors are made of headings as GitHub makes them. */
export function spotAt(address: string): Spot {
  const [page = contents, anchor] = address.split('#')
  const anchorOf = ({ title }: Part) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\d -]/gu, '')
      .replaceAll(' ', '-')
  return { page, place: partsOf(page).find(part => anchorOf(part) === anchor)?.place ?? 0 }
}

const pages = Object.keys(texts).map(path => path.slice(docs.length, -'.md'.length))
const parts = pages.filter(page => page !== contents).flatMap(partsOf)
const fillers = new Set(['a', 'an', 'the', 'to', 'how', 'do', 'i', 'my', 'of'])
/** Other houses' words for what the manual calls by one name. */
const synonyms = new Map([
  ['comp', 'complimentary'],
  ['promo', 'voucher'],
  ['coupon', 'voucher'],
  ['privacy', 'gdpr'],
  ['dsgvo', 'gdpr'],
])
const index = new MiniSearch({
  fields: ['title', 'pageTitle', 'words'],
  // The usual tokenizer leaves backticks on a word.
  tokenize: words => words.split(/[^\p{L}\d]+/u).filter(Boolean),
  processTerm: term => !fillers.has(term.toLowerCase()) && term.toLowerCase(),
})
index.addAll(parts.map((part, id) => ({ ...part, id })))

function partsOf(page: string): (Part & { words: string })[] {
  const found: ReturnType<typeof partsOf> = []
  for (const token of new Marked().lexer(textOf(page))) {
    const last = found.at(-1)
    if (token.type === 'heading') {
      const title = token.text.replace(/[*`]/g, '')
      found.push({ page, place: found.length, pageTitle: found[0]?.title ?? title, title, words: '' })
    } else if (last) last.words += token.raw.replace(/\]\(.*?\)/g, ']')
  }
  return found
}

/** The parts that name a key, such as `Alt S`, or else have every word, or a word that begins so; the best first. */
export function partsWith(words: string): Part[] {
  const key = `\`${words
    .trim()
    .toLowerCase()
    .replace(/\s*[+ ]\s*/g, '+')}\``
  const naming =
    /^`(f\d+|(alt|ctrl|shift)\+.+)`$/.test(key) &&
    parts.filter(part => part.words.toLowerCase().includes(key))
  if (naming) return naming.slice(0, 12)
  const asked = words
    .trim()
    .toLowerCase()
    .replace(/\p{L}+/gu, word => synonyms.get(word) ?? word)
  const found = index.search(asked, {
    prefix: true,
    combineWith: 'AND',
    boost: { title: 4, pageTitle: 2 },
    boostDocument(id) {
      const { page = '', words: text = '' } = parts[id] ?? {}
      // The words of a screen stand in italics, alone or at the end of a path.
      const isLabel = asked.includes(' ') && text.toLowerCase().includes(`${asked}*`)
      // A table's row that begins with a command or a flag defines it.
      const isDefined = text.includes(`\n| \`${asked}`)
      // Most readers are cashiers.
      return (page.startsWith('counter/') ? 1.5 : 1) * (isLabel || isDefined ? 5 : 1)
    },
  })
  // The reference is for programmers, and must not crowd out what the staff looks for.
  const isReference = ({ page }: Part) => Number(page.startsWith('reference/'))
  return found
    .flatMap(({ id }) => parts[id] ?? [])
    .sort((one, other) => isReference(one) - isReference(other))
    .slice(0, 12)
}
