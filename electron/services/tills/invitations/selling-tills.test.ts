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

it('asks for a new code only for tills that this computer would not let in again', () => {
  const all = [
    { terminalId: 'T01', folder: 'office:/replaced-under-the-same-name' },
    { terminalId: 'T03', folder: 'foyer:/old' },
    { terminalId: 'T14', folder: 'office:/own' },
    { terminalId: 'T15', folder: 'bar:/standby' },
    { terminalId: 'T16', folder: 'door:/invited', folderId: 'door' },
    { terminalId: 'T100', folder: 'office:/second-till' },
  ]
  const terminals = new Map(all.map(each => [each.terminalId, { ...terminal, ...each }]))
  const needingCode = (inRoster: string[] | undefined) =>
    sellingTills(
      { terminals, presences: new Map() },
      { terminalId: 'T14', invited: [till('door')], inRoster, isOwn: () => true },
    ).flatMap(({ terminalId, needsCode }) => (needsCode ? terminalId : []))
  expect(needingCode(['T14', 'T15'])).toEqual(['T01', 'T03'])
  expect(needingCode(['T01', 'T03', 'T14', 'T15']), 'after a failover').toEqual([])
  expect(needingCode(undefined), 'with an external cluster').toEqual([])
})
