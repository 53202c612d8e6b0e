import { expect, it } from 'vitest'
import * as domains from '#shared/contract/domains'
import { sourcesIn } from './sources'

it('has a page for every procedure of the pages’ contract', () => {
  const pages = sourcesIn('renderer')
  const isCalled = (domain: string, name: string) =>
    pages.some(
      ({ file, text }) =>
        new RegExp(`\\b${domain}\\s*\\.${name}\\b`).test(text) ||
        // A page may take several procedures from their domain by their names.
        (new RegExp(`terminal\\.${domain}[[\n]`).test(text) && new RegExp(`\\b${name}\\b`).test(text)) ||
        // The audience's page is connected to its one domain.
        (domain === 'audience' && file.includes('audience') && new RegExp(`\\.${name}\\b`).test(text)),
    )
  const without = Object.entries(domains).flatMap(([domain, procedures]) =>
    Object.keys(procedures).flatMap(name => (isCalled(domain, name) ? [] : `${domain}.${name}`)),
  )
  expect(without).toEqual([])
})
