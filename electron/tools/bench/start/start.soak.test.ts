import { expect, it } from 'vitest'
import { findBrowser } from '../../../hosts/browser/find-browser'
import { measureStart } from '.'

it.skipIf(!findBrowser())(
  'a bench of the start comes to a counter that answers, and to a bare page (only where a browser is installed)',
  async () => {
    const [pair] = await measureStart({ pairs: 1 })
    for (const start of [pair?.ours, pair?.raw]) {
      expect(start?.serverMs).toBeGreaterThan(0)
      expect(start?.pageMs).toBeGreaterThan(0)
    }
  },
  240_000,
)
