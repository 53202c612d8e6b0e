import { Marked } from 'marked'

const docs = '../../../docs/'
const texts = import.meta.glob<string>('../../../docs/{README,{counter,office,operating,reference}/*}.md', {
  eager: true,
  query: '?raw',
  import: 'default',
})
const pictures = import.meta.glob<string>('../../../docs/pictures/*.webp', {
  eager: true,
  query: '?url',
  import: 'default',
})

/** The manual's index. */
export const contents = 'README'

/** Resolves a link on a page to a path under `docs`. */
const resolved = (link: string, page: string) =>
  new URL(link, `file:///docs/${page}`).pathname.replace('/docs/', '')

/**
 * Renders a page of the manual, such as `counter/selling`, as HTML. Internal links carry their target in `data-page`.
 * Links to the source code or the internet become plain text.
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

/** A section of a page, from one heading to the next. `place` is the heading's zero-based index. */
export interface ManualSection {
  page: string
  place: number
  pageTitle: string
  title: string
  /** The section's Markdown, without link targets. */
  words: string
}

/** A page, scrolled to one of its headings. */
export type ManualLocation = Pick<ManualSection, 'page' | 'place'>

/** Resolves an address such as `office/codes#add-an-article`. Anchors are derived from headings in the same way as on GitHub. */
export function spotAt(address: string): ManualLocation {
  const [page = contents, anchor] = address.split('#')
  const anchorOf = ({ title }: ManualSection) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\d -]/gu, '')
      .replaceAll(' ', '-')
  return { page, place: partsOf(page).find(part => anchorOf(part) === anchor)?.place ?? 0 }
}

const pages = Object.keys(texts).map(path => path.slice(docs.length, -'.md'.length))
export const parts = pages.filter(page => page !== contents).flatMap(partsOf)

function partsOf(page: string): ManualSection[] {
  const found: ManualSection[] = []
  for (const token of new Marked().lexer(textOf(page))) {
    const last = found.at(-1)
    if (token.type === 'heading') {
      const title = token.text.replace(/[*`]/g, '')
      found.push({ page, place: found.length, pageTitle: found[0]?.title ?? title, title, words: '' })
    } else if (last) last.words += token.raw.replace(/\]\(.*?\)/g, ']')
  }
  return found
}
