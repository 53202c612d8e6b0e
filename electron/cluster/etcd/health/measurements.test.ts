import { describe, expect, it } from 'vitest'
import { quantileMs, readMeasurements } from './measurements'

const text = `# HELP etcd_disk_wal_fsync_duration_seconds The latency distributions of fsync called by WAL.
# TYPE etcd_disk_wal_fsync_duration_seconds histogram
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 2
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 10
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 10
etcd_disk_wal_fsync_duration_seconds_count 10
etcd_network_peer_round_trip_time_seconds_bucket{To="a1",le="0.0001"} 3
etcd_network_peer_round_trip_time_seconds_bucket{To="b2",le="0.0001"} 4
etcd_server_quota_backend_bytes 4.294967296e+09
etcd_server_leader_changes_seen_total 3
process_start_time_seconds 1.79755307501e+09
`

it('parses a member’s metrics', () => {
  const read = readMeasurements(text)
  expect(read).toMatchObject({ quotaBytes: 4 * 1024 ** 3, leaderChanges: 3, startedAt: 1797553075.01 })
  expect([...read.fsync]).toEqual([
    [0.001, 2],
    [0.002, 10],
    [Number.POSITIVE_INFINITY, 10],
  ])
  expect([...read.peerRoundTrip]).toEqual([[0.0001, 7]])
})

describe('the 99th percentile', () => {
  const counts = (...entries: [number, number][]) => new Map(entries)
  const inf = Number.POSITIVE_INFINITY

  it('lies within the bounds of its bucket', () => {
    expect(quantileMs(undefined, counts([0.001, 0], [0.002, 100], [inf, 100]), 0.5)).toBe(1.5)
  })

  it('covers only the samples since the previous reading', () => {
    const before = counts([0.001, 1_000], [0.002, 1_000], [inf, 1_000])
    const after = counts([0.001, 1_000], [0.002, 1_010], [inf, 1_010])
    expect(quantileMs(before, after, 0.99)).toBeCloseTo(1.99)
    expect(quantileMs(after, after, 0.99)).toBeUndefined()
  })

  it('is at least the highest bound for samples above all bounds', () => {
    expect(quantileMs(undefined, counts([0.001, 0], [8.192, 5], [inf, 100]), 0.99)).toBe(8_192)
  })
})
