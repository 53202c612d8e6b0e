import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { type LogFilter, logLinesAtMost } from '#shared/logs/log-lines'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { openLog } from '../../platform/logging'
import type { Log } from '../../platform/logging/log'
import { startApp, type TestApp } from '../../tools/testing/app'
import { workerCluster } from '../../tools/testing/worker-cluster'

let first: TestApp
let second: TestApp
let keys: Connection
let admin: TerminalClient

/** Writes log lines the same way as the till's host. */
async function logAt({ dataDir }: TestApp, write: (log: Log) => void) {
  const service = { name: 'test', version: '1' }
  const { log, close } = await openLog({ dataDir, service, onFailure: () => {} })
  write(log)
  await close()
}
const at = (second: number) => ({ '@timestamp': new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString() })
const read = (filter: Partial<LogFilter> = {}) => admin.logs.read({ level: 'info', text: '', ...filter })
const messages = async (filter?: Partial<LogFilter>) =>
  (await read(filter)).lines.map(({ terminalId, message }) => `${terminalId} ${message}`)

beforeAll(async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  keys = cluster.connection(namespace)
  first = await startApp(cluster, { namespace })
  second = await startApp(cluster, { namespace })
  admin = first.page()
  await admin.session.setUp({
    operationId: newId(),
    username: 'ines',
    name: 'Ines',
    password: 'lighthouse-7',
  })
  await logAt(first, log => {
    log.info(at(1), 'started')
    log.error({ ...at(3), err: new Error('Paper jam') }, 'could not print')
  })
  await logAt(second, log => log.warn(at(2), 'the printer is slow'))
  await appendFile(join(second.dataDir, 'logs', 'box-office.1.log'), '{"torn\n')
})

afterAll(async () => {
  for (const till of [second, first]) await till[Symbol.asyncDispose]()
})

it('row 26: shows the logs of all tills merged by time, filtered by till, level and text, and leaves no key', async () => {
  expect(await messages()).toEqual(['T01 could not print', 'T02 the printer is slow', 'T01 started'])
  expect(await messages({ terminalId: 'T02' })).toEqual(['T02 the printer is slow'])
  expect(await messages({ level: 'error' })).toEqual(['T01 could not print'])
  expect(await messages({ text: ' JAM print' })).toEqual(['T01 could not print'])
  expect((await keys.range('log-', 'log.')).kvs).toEqual([])
})

it('never sends secrets, addresses or names', async () => {
  await logAt(second, log => {
    const err = new Error('550 <ada@example.org> refused: token=s3cret in "{"name":"Ada Byron"}"')
    log.warn({ ...at(4), err, 'user.name': 'Ada Byron', password: 's3cret' }, 'not sent')
  })
  expect((await read({ text: 'not sent' })).lines).toEqual([
    {
      terminalId: 'T02',
      at: at(4)['@timestamp'],
      level: 'warn',
      action: '',
      message: 'not sent',
      detail: '550 <…@…> refused: token=[redacted] in "…"',
    },
  ])
  expect(await messages({ text: 'Byron' })).toEqual([])
})

it('keeps the newest lines of a long log', async () => {
  await logAt(second, log => {
    for (let n = 1; n <= 1_000; n++) log.info(at(10 + n), `line ${n}`)
  })
  const shown = await messages()
  expect([shown.length, shown[0]]).toEqual([logLinesAtMost, 'T02 line 1000'])
})

it('lists the tills that are switched off or too old to respond', async () => {
  const { terminal, presence } = keyspace
  const now = new Date().toISOString()
  const enrolled = (terminalId: string) =>
    put(terminal.key(terminalId), terminal.encode({ terminalId, name: '', enrolledAt: now, folder: '' }))
  const old = presence.encode({ terminalId: 'T04', folder: '', clock: now, beat: 0, version: '0.9.0' })
  await keys.txn({ compare: [], success: [enrolled('T03'), enrolled('T04'), put(presence.key('T04'), old)] })
  await expect.poll(async () => (await read({ terminalId: 'T01' })).tills).toHaveLength(4)
  expect((await read()).tills.map(({ state }) => state)).toEqual(['answered', 'answered', 'off', 'older'])
})
