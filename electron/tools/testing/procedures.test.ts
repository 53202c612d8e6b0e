import { expect, it } from 'vitest'
import * as domains from '#shared/contract/domains'
import { sourcesIn } from './sources'

it('uses every procedure of the page contract in at least one page', () => {
  const pages = sourcesIn('renderer')
  const isCalled = (domain: string, name: string) =>
    pages
      .filter(({ text }) => text.includes(name))
      .some(
        ({ file, text }) =>
          new RegExp(`\\b${domain}\\s*\\.${name}\\b`).test(text) ||
          // A page may look up several of a domain's procedures by name.
          (new RegExp(`terminal\\.${domain}[[\n]`).test(text) && new RegExp(`\\b${name}\\b`).test(text)) ||
          // The kiosk page is bound to a single domain.
          (domain === 'audience' && file.includes('audience') && new RegExp(`\\.${name}\\b`).test(text)),
      )
  const without = Object.entries(domains).flatMap(([domain, procedures]) =>
    Object.keys(procedures).flatMap(name => (isCalled(domain, name) ? [] : `${domain}.${name}`)),
  )
  expect(without).toEqual([])
})
