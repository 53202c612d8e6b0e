import { describe, expect, it } from 'vitest'
import type { ClusterFile } from './cluster-shape'
import { nodeArguments } from './node-arguments'
import type { StartsAs } from './who-starts'

const cluster: ClusterFile = {
  v: 1,
  token: 'drawn-once',
  nodes: [
    { name: 'node-1', clientPort: 21_001, peerPort: 21_011 },
    { name: 'node-2', clientPort: 21_002, peerPort: 21_012 },
  ],
}
const node = { name: 'node-2', clientPort: 21_002, peerPort: 21_012 }
const flags = (version: string, as: StartsAs = 'member') =>
  nodeArguments(cluster, node, { folder: '/data/etcd/node-2', version, as })

describe('the command line of a node', () => {
  it('listens on loopback and nowhere else', () => {
    const addresses = flags('3.5.30')
      .join(' ')
      .match(/https?:\/\/[^,\s]+/g)
    expect(addresses).not.toHaveLength(0)
    for (const address of addresses ?? []) expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/)
  })

  it('sets the peers, token, snapshot count, hourly compaction and quota', () => {
    expect(flags('3.5.30', 'founder')).toEqual(
      expect.arrayContaining([
        '--name=node-2',
        '--data-dir=/data/etcd/node-2/data',
        '--initial-cluster=node-1=http://127.0.0.1:21011,node-2=http://127.0.0.1:21012',
        '--initial-cluster-token=drawn-once',
        '--snapshot-count=1000',
        '--auto-compaction-mode=periodic',
        '--auto-compaction-retention=1h',
        '--quota-backend-bytes=4294967296',
      ]),
    )
  })

  it.each([
    ['3.4.23', ['--experimental-enable-lease-checkpoint=true']],
    [
      '3.5.30',
      ['--experimental-enable-lease-checkpoint=true', '--experimental-enable-lease-checkpoint-persist=true'],
    ],
    ['3.6.11', ['--feature-gates=LeaseCheckpoint=true,LeaseCheckpointPersist=true']],
  ])('enables lease checkpoints with the flags that %s expects', (version, expected) => {
    expect(flags(version).filter(flag => /checkpoint/i.test(flag))).toEqual(expected)
  })

  it('enables log rotation on every etcd that supports it', () => {
    const rotating = (version: string) => flags(version).includes('--enable-log-rotation=true')
    expect(['3.4.23', '3.5.30', '3.6.11'].map(rotating)).toEqual([false, true, true])
  })

  it('lets only founders create a cluster', () => {
    const state = (as: StartsAs) => flags('3.5.30', as).find(flag => flag.includes('initial-cluster-state'))
    expect(state('founder')).toBe('--initial-cluster-state=new')
    expect(state('newcomer')).toBe('--initial-cluster-state=existing')
    expect(state('member')).toBe('--initial-cluster-state=existing')
  })

  it('never disables the settings that make a sale durable', () => {
    expect(flags('3.5.30').join(' ')).not.toContain('fsync')
  })
})
