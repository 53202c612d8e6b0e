import { describe, expect, it } from 'vitest'
import { mayMakeNetworks } from '../../testing/computers/network'
import { seed } from '../../testing/seed'
import { mutants } from '../mutants'
import { type DisasterName, disasters } from '.'
import { runDisaster } from './run'

describe.skipIf(!mayMakeNetworks())('a disaster (needs network namespaces)', { timeout: 900_000 }, () => {
  const runs = Object.keys(disasters).map(name => ({ name: name as DisasterName, seed }))

  // Odd and even seeds keep different clusters.
  it.each([...runs, { name: 'two-clusters' as const, seed: seed + 1 }])(
    'does no lasting harm: $name, seed $seed',
    async ({ name, seed }) => {
      const { violations, orders } = await runDisaster(name, { seed })
      expect(violations).toEqual([])
      expect(orders).toBeGreaterThan(10)
    },
  )

  it.each(
    Object.entries(mutants).flatMap(([mutant, { disaster }]) => (disaster ? { mutant, ...disaster } : [])),
  )('catches an application with $mutant', async ({ mutant, name, rule }) => {
    expect((await runDisaster(name, { seed, mutant })).violations).toMatchObject([{ rule }])
  })
})
