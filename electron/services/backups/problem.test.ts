import { expect, it } from 'vitest'
import { ClusterFailure } from '../../cluster/etcd/model'
import { problemOf } from './problem'

it('tells an admin that only root can back up a cluster with users, and that the nodes stopped responding', () => {
  const denied = new ClusterFailure('refused', 'auth: permission denied', 'permission-denied')
  expect(problemOf(denied)).toEqual({ reason: 'not-root', detail: '' })
  const silent = new ClusterFailure('unavailable', 'read ECONNRESET')
  expect(problemOf(silent)).toEqual({ reason: 'no-answer', detail: '' })
})

it('reports in plain language that the store is full', () => {
  const full = new ClusterFailure('outcome-unknown', 'etcdserver: mvcc: database space exceeded', 'no-space')
  expect(problemOf(full)).toEqual({ reason: 'store-full', detail: '' })
})
