import { expect, it } from 'vitest'
import { contents, pageAsHtml, spotAt } from './manual'

it('has the page and the heading that each screen names', () => {
  const declarations = import.meta.glob<string>('../*/index.ts', {
    eager: true,
    query: '?raw',
    import: 'default',
  })
  const named = [
    ...Object.values(declarations)
      .join('')
      .matchAll(/'((?:counter|office|operating)\/.+?)'/g),
  ].map(([, page = '']) => page)
  expect(named.length).toBeGreaterThan(20)
  expect(named.filter(address => !pageAsHtml(spotAt(address).page).startsWith('<h1>'))).toEqual([])
  expect(named.filter(address => address.includes('#') && spotAt(address).place === 0)).toEqual([])
})

it('links to its own pages only, and shows its own pictures', () => {
  const html = pageAsHtml('office/accounts')
  expect(html).toContain(
    'data-page="operating/health#prove-that-nothing-was-sold-twice">run the proof</button>',
  )
  expect(html).toMatch(/<img src="[^"]*day-full[^"]*"/)
  expect(html).toContain('the README links the sources')
  expect(pageAsHtml(contents)).not.toContain('engineers')
})
