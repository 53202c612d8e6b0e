import { describe, expect, it } from 'vitest'
import { inspectEtcd } from './binary'

describe('inspecting an etcd binary', () => {
  it('fails if the program’s output does not look like etcd’s', async () => {
    await expect(inspectEtcd(process.execPath)).rejects.toThrow('does not answer like etcd')
  })

  it('fails if the file is missing', async () => {
    await expect(inspectEtcd('/no/such/etcd')).rejects.toThrow('could not be run')
  })
})
