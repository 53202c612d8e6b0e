import { expect, it } from 'vitest'
import { topologyOf } from './topology'

it('does not take a presence that was restored from a backup for a running computer', () => {
  const tills = Object.entries({ T01: 'restored', T02: 'lost', T03: 'restored' }).map(
    ([terminalId, comparedWith]) => ({
      terminalId,
      comparedWith,
      name: terminalId,
      folder: 'pc:/data',
      enrolledAt: '',
    }),
  )
  const { computers } = topologyOf(
    undefined,
    {
      terminals: new Map(tills.map(till => [till.terminalId, till])),
      presences: new Map(tills.map(({ terminalId }) => [terminalId, { clock: '', beat: 1 }])),
    },
    { runBy: 'this-till', canSell: true, isSilent: false, own: 'T01', clusterId: 'restored' },
  )
  expect(computers.map(({ isOn }) => isOn)).toEqual([true, false, true])
})
