import { expect, it } from 'vitest'
import type { InvitedTill } from '../../../cluster/etcd/gateway/invited-record'
import { sellingTills } from './selling-tills'

const folder = 'till:/home/till/box-office'
const terminal = { name: 'Till', folder, enrolledAt: '2026-11-20T12:00:00Z' }
const till = (id: string): InvitedTill => ({
  id,
  folder,
  address: '10.0.0.7',
  fingerprints: [id],
  until: '2027-11-20T12:00:00Z',
  since: '2026-11-20T12:00:00Z',
})

const shown = (
  terminals: { terminalId: string; folderId?: string; hostedBy?: string }[],
  invited: string[],
) =>
  sellingTills(
    {
      terminals: new Map(terminals.map(each => [each.terminalId, { ...terminal, ...each }])),
      presences: new Map(),
    },
    { terminalId: 'T01', invited: invited.map(till), isOwn: () => true },
  ).map(each => [each.terminalId, each.invited?.id])

it('does not list an unattended terminal beside its host', () => {
  expect(shown([{ terminalId: 'T01' }, { terminalId: 'T02', hostedBy: 'T01' }], [])).toEqual([
    ['T01', undefined],
  ])
})

it('distinguishes tills on computers with the same name', () => {
  const own = { terminalId: 'T01' }
  const both = [own, { terminalId: 'T02', folderId: 'bar' }, { terminalId: 'T03', folderId: 'foyer' }]
  expect(shown(both, ['foyer', 'bar', 'new'])).toEqual([
    ['T01', undefined],
    ['T02', 'bar'],
    ['T03', 'foyer'],
    [undefined, 'new'],
  ])
})
