import { expect, it } from 'vitest'
import { ClusterFailure } from '../../cluster/model'
import { problemOf } from './problem'

it('tells an admin that only root may copy a cluster with users, and what a silent cluster said', () => {
  const denied = new ClusterFailure('refused', 'auth: permission denied', 'permission-denied')
  expect(problemOf(denied)).toEqual({ reason: 'not-root', detail: '' })
  const silent = new ClusterFailure('unavailable', 'No member of the cluster answers')
  expect(problemOf(silent)).toEqual({ reason: 'failed', detail: 'No member of the cluster answers' })
})

it('says in plain words that the store is full', () => {
  const full = new ClusterFailure('outcome-unknown', 'etcdserver: mvcc: database space exceeded', 'no-space')
  expect(problemOf(full).detail).toMatchObject({ english: 'The cluster is full. Make room first.' })
})
