import { expect, it } from 'vitest'
import { findBrowser } from '../../../hosts/browser/find-browser'
import { measureStart } from '.'

it.skipIf(!findBrowser())(
  'the start bench reaches a working counter and a bare page (needs a browser)',
  async () => {
    const [pair] = await measureStart({ pairs: 1 })
    for (const start of [pair?.ours, pair?.raw]) {
      expect(start?.serverMs).toBeGreaterThan(0)
      expect(start?.pageMs).toBeGreaterThan(0)
    }
  },
  240_000,
)
