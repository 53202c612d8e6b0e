import { expect, it } from 'vitest'
import { ClusterFailure } from '../cluster/etcd/model'
import { refusalOf, unknownAfter } from './refusing'

it.each([
  [new ClusterFailure('unavailable', 'nobody took it'), { code: 'NO_QUORUM' }],
  [new ClusterFailure('outcome-unknown', 'no answer'), { code: 'OUTCOME_UNKNOWN' }],
  [new ClusterFailure('outcome-unknown', 'full', 'no-space'), { code: 'OUTCOME_UNKNOWN' }],
  [
    unknownAfter(new ClusterFailure('refused', 'full', 'no-space')) as ClusterFailure,
    { code: 'OUTCOME_UNKNOWN', data: { isFull: true } },
  ],
  [new ClusterFailure('refused', 'full', 'no-space'), { code: 'STORAGE_FULL' }],
  [new ClusterFailure('refused', 'gone', 'lease-not-found'), { code: 'BASKET_CHANGED' }],
  [
    new ClusterFailure('refused', 'permission denied', 'permission-denied'),
    { code: 'CLUSTER_REFUSED', data: { why: 'not-allowed' } },
  ],
  [
    new ClusterFailure('refused', 'request is too large'),
    { code: 'CLUSTER_REFUSED', data: { why: 'not-accepted' } },
  ],
])(
  'reports the cluster’s actual error, never a lost quorum when etcd rejected the request: %s',
  (failure, refusal) => {
    expect(refusalOf(failure)).toMatchObject(refusal)
  },
)
