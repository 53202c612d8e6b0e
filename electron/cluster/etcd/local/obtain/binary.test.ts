import { describe, expect, it } from 'vitest'
import { inspectEtcd } from './binary'

describe('looking at an etcd', () => {
  it('fails on a program that does not answer like etcd', async () => {
    await expect(inspectEtcd(process.execPath)).rejects.toThrow('does not answer like etcd')
  })

  it('fails on a file that is not there', async () => {
    await expect(inspectEtcd('/no/such/etcd')).rejects.toThrow('could not be run')
  })
})
