import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { answerOf, documentedKeys, manual } from '../../tools/testing/cli'
import { workerCluster } from '../../tools/testing/worker-cluster'

/** Populates a namespace with a few purchases at a venue in New Zealand. */
async function populated() {
  const cluster = await workerCluster()
  const connection = cluster.connection()
  const where = ['--endpoints', cluster.endpoints.join(), '--namespace', connection.namespace]
  async function run(...args: string[]) {
    const { status, out, err } = await answerOf([...args, ...where, '--json'])
    return { command: args[0] ?? '', status, err, line: JSON.parse(out.at(-1) ?? '{}') }
  }
  const few = '--events 2 --users 1 --admin-probability 1 --purchases 3 --time-zone Pacific/Auckland'
  return { connection, where, run, filled: await run('populate', ...few.split(' ')) }
}

/** The exit status that the manual gives for these words. */
const statusFor = (words: string) => Number(new RegExp(`^\\| (\\d+) \\|.*${words}`, 'm').exec(manual())?.[1])

it('every command prints the JSON line and exit status documented in the manual', async () => {
  const { connection, where, run, filled } = await populated()
  const folder = await mkdtemp(join(tmpdir(), 'manual-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const plan = join(folder, 'studio.csv')
  await writeFile(plan, 'Section,Row,First,Last,Zone\nStalls,A,1,10,Front\n')
  for (const { command, status, line } of [
    filled,
    await run('query', '{"prefix":"event:"}'),
    await run('audit'),
    await run('check-figures'),
    await run('new-password'),
    await run('report', 'orders'),
    await run('bookings'),
    await run('import', plan, '--as', 'plan', '--draft'),
    await run('export', 'plan', 'studio', plan),
  ])
    expect([command, status, Object.keys(line)]).toEqual([
      command,
      statusFor('Success,'),
      documentedKeys(command),
    ])

  const xero = (...more: string[]) => answerOf(['bookings', '--layout', 'xero', ...more, ...where])
  const [path = ''] = (await xero('--out', join(folder, 'books'))).out
  expect(await readFile(path, 'utf8')).toMatch(/^\*Narration,.*\r\n.*BO-/)
  expect(await xero('--out', join(folder, 'books'))).toMatchObject({
    status: 1,
    err: [expect.stringContaining('already exists')],
  })
  const [production, other] = (await run('report', 'occupancy-by-production')).line.rows
  expect(other).toBeDefined()
  const narrowed = await run('report', 'occupancy-by-production', '--production', production.productionId)
  expect(narrowed.line.rows).toEqual([production])

  expect(await run('report', 'orders', '--until', '1999-01-01', '--fail-if-empty')).toMatchObject({
    status: statusFor('--fail-if-empty'),
    line: { rows: [] },
  })
  expect(await answerOf(['report', 'orders', '--until', '1999-01-01', ...where])).toEqual({
    status: statusFor('finds nothing'),
    out: [],
    err: [expect.stringContaining('business days until 1999-01-01')],
  })
  for (const name of ['settlement', 'pace', 'seats', 'seats-packed'])
    expect(await run('report', name)).toMatchObject({
      status: statusFor('finds nothing'),
      line: { rows: [] },
      err: [expect.stringContaining('Add --event')],
    })
  expect((await answerOf(['report', 'settlement', '--event', 'nope', ...where])).err).toEqual([
    'Nothing was found for the event "nope".',
  ])
  expect((await run('audit', '--frob')).status).toBe(statusFor('Usage error'))
  await connection.txn({ compare: [], success: [put('event:broken', '{')] })
  expect(await run('audit')).toMatchObject({ status: statusFor('a check failed'), line: { ok: false } })
})

it('a report runs up to the venue’s business day, which may be ahead of the UTC date', async () => {
  const { run } = await populated()
  // 9 a.m. on 2 June in Auckland.
  vi.setSystemTime('2099-06-01T21:00:00Z')
  onTestFinished(() => void vi.useRealTimers())
  expect(await run('report', 'orders', '--from', '2099-06-03')).toMatchObject({
    status: 2,
    err: ["--from 2099-06-03 is after today's business day, 2099-06-02. Add --until."],
  })
})
