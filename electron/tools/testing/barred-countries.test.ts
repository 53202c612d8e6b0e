import { readFile } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { barredCountries } from '#shared/signing/fiscal-duties'

it('lists every country barred at first start in both the README and the manual, with the same source', async () => {
  const readme = await readFile(new URL('../../../README.md', import.meta.url), 'utf8')
  const manual = await readFile(new URL('../../../docs/office/reconciliation.md', import.meta.url), 'utf8')
  const names = new Intl.DisplayNames('en', { type: 'region' })
  for (const { country, source } of barredCountries) {
    expect(manual).toContain(`<${source}>`)
    expect(readme).toContain(`[${names.of(country)}](${source})`)
  }
})
