import { expect, it } from 'vitest'
import { mayMakeNetworks } from '../../testing/computers/network'
import { runOnComputers } from '.'

it.skipIf(!mayMakeNetworks())(
  'neither loses nor duplicates orders while whole computers and their links fail (needs network namespaces)',
  { timeout: 900_000 },
  async () => {
    const result = await runOnComputers({ seed: 1, orders: 1, purchases: 0, onProgress: console.log })
    expect(result).toMatchObject({ faults: 12, lost: 0, duplicated: 0 })
    expect(result.orders).toBeGreaterThan(100)
  },
)
