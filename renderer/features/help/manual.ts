import { Marked } from 'marked'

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
 * A page of the manual, such as `counter/selling`, as HTML. A link to another page has that page's name in `data-page`.
 * Other links become plain text: they lead to the source code or the internet.
 */
export function pageAsHtml(page: string): string {
  const marked = new Marked({
    renderer: {
      link({ href, tokens }) {
        const words = this.parser.parseInline(tokens)
        const target = resolved(href, page).replace(/\.md$/, '')
        const isOther = target !== page && `${docs}${target}.md` in texts
        return isOther ? `<button type="button" data-page="${target}">${words}</button>` : words
      },
    },
    walkTokens(token) {
      if (token.type === 'image') token.href = pictures[docs + resolved(token.href, page)] ?? ''
    },
  })
  const [forUsers = ''] = (texts[`${docs}${page}.md`] ?? '').split('\n## For engineers')
  return marked.parse(forUsers, { async: false })
}
