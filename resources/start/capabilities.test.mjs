import { expect, it } from 'vitest'
import { foldersOf, secondsByCapability } from './capabilities.mjs'

it('finds a capability’s folders in all four parts of the tree', () => {
  expect(foldersOf('mail')).toEqual([
    'shared/mail/',
    'electron/services/mail/',
    'renderer/features/mail/',
    'e2e/mail/',
  ])
})

it('adds up the seconds for each capability, including with Windows paths', () => {
  const files = [
    { path: 'electron/cluster/etcd/txn.test.ts', seconds: 3 },
    { path: 'e2e/mail/mail.spec.ts', seconds: 4.4 },
    { path: 'C:\\box\\electron\\services\\mail\\once.test.ts', seconds: 4.4 },
  ]
  expect(secondsByCapability(files)).toBe('Seconds by capability: mail 9, other 3')
})
