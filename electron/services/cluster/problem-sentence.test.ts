import { expect, it } from 'vitest'
import { englishOf } from '#shared/languages/coded'
import { ClusterFailure } from '../../cluster/etcd/model'
import { problemSentence } from './problem-sentence'

it.each([
  [new ClusterFailure('unavailable', 'etcdserver: unhealthy cluster'), /^Too few nodes answered/],
  [new ClusterFailure('outcome-unknown', 'context deadline exceeded'), /^Too few nodes answered/],
  [new ClusterFailure('refused', 'etcdserver: permission denied', 'permission-denied'), /this till’s user/],
  [new Error('The task was cancelled.'), /^It was called off\.$/],
])('tells an admin of %s what to do', (error, sentence) => {
  expect(englishOf(problemSentence(error))).toMatch(sentence)
  expect(englishOf(problemSentence(error))).not.toContain('etcdserver')
})
