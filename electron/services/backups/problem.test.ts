import { expect, it } from 'vitest'
import { ClusterFailure } from '../../cluster/etcd/model'
import { problemOf } from './problem'

it('tells an admin that only root may copy a cluster with users, and that the nodes fell silent', () => {
  const denied = new ClusterFailure('refused', 'auth: permission denied', 'permission-denied')
  expect(problemOf(denied)).toEqual({ reason: 'not-root', detail: '' })
  const silent = new ClusterFailure('unavailable', 'read ECONNRESET')
  expect(problemOf(silent)).toEqual({ reason: 'no-answer', detail: '' })
})

it('says in plain words that the store is full', () => {
  const full = new ClusterFailure('outcome-unknown', 'etcdserver: mvcc: database space exceeded', 'no-space')
  expect(problemOf(full)).toEqual({ reason: 'store-full', detail: '' })
})
