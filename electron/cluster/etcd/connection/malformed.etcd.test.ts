import { Writable } from 'node:stream'
import pino from 'pino'
import { expect, it } from 'vitest'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import type { Op, Txn } from '../model'
import { absent, nested, put } from '../txn'
import { connect } from '.'

const puts = (count: number): Op[] => Array.from({ length: count }, (_, n) => put(`secret-${n}`, 'a secret'))

it.each<[string, Txn, string]>([
  [
    'too many operations',
    { compare: [absent('secret')], success: puts(129) },
    '1 compares, then 129 put, else nothing',
  ],
  [
    'too many in a nested one',
    { compare: [], success: [nested({ compare: [], success: puts(128) })] },
    '0 compares, then (0 compares, then 128 put, else nothing), else nothing',
  ],
  [
    'a key written twice',
    { compare: [], success: [...puts(2), ...puts(1)] },
    '0 compares, then 3 put, else nothing',
  ],
])('a malformed request (%s) is logged with its structure but not its content', async (_, txn, shape) => {
  const lines: string[] = []
  const log = pino(
    new Writable({
      write(line, _encoding, done) {
        lines.push(String(line))
        done()
      },
    }),
  )
  const { endpoints, freshNamespace } = await workerCluster()
  const connection = connect({ endpoints, namespace: freshNamespace(), seed: 'T01', log })
  await expect(connection.txn(txn)).rejects.toMatchObject({ kind: 'refused', reason: 'malformed' })
  connection.close()
  const told = lines.map(line => JSON.parse(line)).filter(one => one['event.action'] === 'request-malformed')
  expect(told).toMatchObject([{ level: 50, shape }])
  expect(lines.join()).not.toContain('secret')
})
