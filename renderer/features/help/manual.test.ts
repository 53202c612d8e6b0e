import { expect, it } from 'vitest'
import { contents, pageAsHtml } from './manual'

it('has the page that each screen names', () => {
  const declarations = import.meta.glob<string>('../*/index.ts', {
    eager: true,
    query: '?raw',
    import: 'default',
  })
  const named = [
    ...Object.values(declarations)
      .join('')
      .matchAll(/help: '(.+?)'/g),
  ].map(([, page = '']) => page)
  expect(named.length).toBeGreaterThan(20)
  expect(named.filter(page => !pageAsHtml(page).startsWith('<h1>'))).toEqual([])
})

it('links to its own pages only, and shows its own pictures', () => {
  const html = pageAsHtml('office/accounts')
  expect(html).toContain('data-page="operating/health">run the proof</button>')
  expect(html).toMatch(/<img src="[^"]*day-full[^"]*"/)
  expect(html).toContain('the README links the sources')
  expect(pageAsHtml(contents)).not.toContain('engineers')
})
