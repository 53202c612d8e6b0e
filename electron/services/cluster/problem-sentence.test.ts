import { expect, it } from 'vitest'
import { englishOf } from '#shared/languages/coded'
import { ClusterFailure } from '../../cluster/etcd/model'
import { problemSentence } from './tasks'

it.each([
  [new ClusterFailure('unavailable', 'etcdserver: unhealthy cluster'), /^Not enough nodes responded/],
  [new ClusterFailure('outcome-unknown', 'context deadline exceeded'), /^Not enough nodes responded/],
  [
    new ClusterFailure('refused', 'etcdserver: permission denied', 'permission-denied'),
    /This till’s etcd user/,
  ],
  [new Error('The task was cancelled.'), /^The task was cancelled\.$/],
])('tells an admin what to do about %s', (error, sentence) => {
  expect(englishOf(problemSentence(error))).toMatch(sentence)
  expect(englishOf(problemSentence(error))).not.toContain('etcdserver')
})
