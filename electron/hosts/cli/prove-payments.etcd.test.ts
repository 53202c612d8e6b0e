import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, it, type TestContext } from 'vitest'
import { newId } from '#shared/base/ids'
import type { CheckResult, PaymentTestProgress } from '#shared/stripe/payment-test'
import { testPayments } from '../../application/startup/payment-test'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import { startStandIn } from '../../services/stripe/stand-in'
import { startApp } from '../../tools/testing/app'
import { documentedKeys } from '../../tools/testing/cli'
import { quietLog } from '../../tools/testing/log'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { provePaymentsCommand } from './prove-payments'
import { runCli } from './run'

const folder = await mkdtemp(join(tmpdir(), 'prove-payments-'))
afterAll(() => rm(folder, { recursive: true }))

type Links = PaymentTestProgress['links']
const notOk = (checks: CheckResult[]) => checks.filter(({ status }) => status !== 'ok')
const temporaryVenues = async () =>
  (await readdir(tmpdir())).filter(name => name.startsWith(`ticketcd-backup-${process.pid}-`))

/** A second stand-in plays Stripe, and an empty cluster plays the real venue. */
async function setUp({ onTestFinished }: TestContext) {
  const stripe = await startStandIn({ country: 'CA' })
  onTestFinished(() => stripe.close())
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  onTestFinished(() => connection.close())
  const stop = new AbortController()
  const pay = async (url = '') => (await (await stripe.open(url)).pay()).intentId ?? ''

  async function run(args: string[], onLinks = async (_: Links) => {}, payWithinMs = 30_000) {
    const [out, err]: [string[], string[]] = [[], []]
    const paying: Promise<void>[] = []
    const io = {
      err: (line: string) => void err.push(line),
      out(line: string) {
        out.push(line)
        if (line.startsWith('{"links"')) paying.push(onLinks(JSON.parse(line).links))
      },
    }
    const load = async () => provePaymentsCommand({ stripeAt: stripe.url, payWithinMs })
    const status = await runCli(['prove', '--json', ...args], io, stop.signal, {
      prove: { summary: '', load },
    })
    await Promise.all(paying)
    return { status, said: err.join('\n'), last: JSON.parse(out.at(-1) ?? '{}') }
  }

  async function keyFile(contents: string | Buffer = stripe.key) {
    const file = join(folder, newId())
    await writeFile(file, contents)
    return ['--key-file', file]
  }

  const venue = ['--endpoints', cluster.endpoints.join(), '--namespace', namespace, '--data-dir', folder]
  const proof = () => connection.get(keyspace.config.stripeProof.key())
  return { stripe, cluster, namespace, connection, stop, pay, run, keyFile, venue, proof }
}

it('refuses a live key, a bad file and an unreachable venue before any request', async context => {
  const { expect } = context
  const { stripe, run, keyFile } = await setUp(context)
  const live = stripe.addKey({ mode: 'live' })
  const cases = [
    [await keyFile(`\uFEFF${live}\r\n`), 2, 'holds a live key'],
    [await keyFile(`${stripe.key}\n${live}`), 2, 'one Stripe key and nothing else'],
    [await keyFile(''), 2, 'one Stripe key and nothing else'],
    [await keyFile(Buffer.alloc(64)), 2, 'one Stripe key and nothing else'],
    [['--key-file', live], 2, 'it does not exist'],
    [[], 2, 'either --key-file'],
    [[...(await keyFile()), '--simulation'], 2, 'either --key-file'],
    [[...(await keyFile()), '--data-dir', join(folder, 'none')], 1, 'does not exist'],
  ] as const
  for (const [args, status, words] of cases) {
    const answer = await run([...args])
    expect(answer).toMatchObject({ status, said: expect.stringContaining(words) })
    expect(answer.said).not.toContain(live)
  }
  expect(stripe.requests()).toEqual([])
})

it.for(['utf8', 'utf16le'] as const)(
  'reads a %s key file with a BOM and blank lines, and names a missing permission',
  async (encoding, context) => {
    const { stripe, run, keyFile } = await setUp(context)
    const key = stripe.addKey({ lacks: ['events'] })
    const answer = await run(await keyFile(Buffer.from(`\uFEFF\r\n ${key}\r\n\r\n`, encoding)))
    context.expect(answer).toMatchObject({ status: 1, last: { ok: false, result: 'unfinished' } })
    context.expect(answer.said).toContain('lacks permissions: Events (read)')
  },
)

describe.concurrent('a whole run', { timeout: 90_000 }, () => {
  it('passes with a warning when a refund stays pending, and records the pass', async context => {
    const { expect } = context
    const { stripe, run, keyFile, pay, venue, proof, connection } = await setUp(context)
    const { status, last } = await run([...(await keyFile()), ...venue], async links => {
      stripe.holdRefunds(true)
      for (const { url } of links.toReversed()) await pay(url)
    })
    const differences = [{ what: 'refund.status', expected: 'succeeded', found: 'pending' }]
    expect(notOk(last.checks)).toEqual([{ name: 'link-refund', status: 'warning', differences }])
    expect({ status, ...last }).toMatchObject({ status: 0, ok: true, against: 'stripe', isRecorded: true })
    expect(last.checks).toHaveLength(12)
    expect(Object.keys(last)).toEqual(documentedKeys('prove-payments'))
    expect(stripe.intents().filter(one => one.status === 'succeeded')).toHaveLength(2)
    expect(await proof()).toBeDefined()
    const stored = (await allUnder(connection, keyspace.audit.prefix())).map(({ value }) => value).join()
    expect(stored).toContain('"payment-test-passed"')
  })

  it('fails and records nothing if a paid link is not captured', async context => {
    const { expect } = context
    const { stripe, run, keyFile, pay, venue, proof } = await setUp(context)
    const { status, last } = await run([...(await keyFile()), ...venue], async ([kept, released]) => {
      const resume = stripe.fail(/GET .*checkout\/sessions/, 'hang', { times: 100 })
      stripe.lapse(await pay(kept?.url))
      await pay(released?.url)
      resume()
    })
    expect({ status, ...last }).toMatchObject({ status: 1, ok: false, result: 'failed', isRecorded: false })
    expect(notOk(last.checks)[0]).toMatchObject({ name: 'link', status: 'failed' })
    expect(await proof()).toBeUndefined()
  })

  it('closes its links and cancels an authorisation after Ctrl+C, and never writes the key', async context => {
    const { expect } = context
    const { stripe, run, keyFile, pay, stop } = await setUp(context)
    const { status, last } = await run(await keyFile(), async ([kept, released]) => {
      for (const venue of await temporaryVenues()) {
        const files = await readdir(join(tmpdir(), venue), { recursive: true }).catch(() => [])
        for (const file of files.filter(name => !name.startsWith('etcd')))
          expect(await readFile(join(tmpdir(), venue, file), 'utf8').catch(() => '')).not.toContain(
            stripe.key,
          )
      }
      await stripe.open(released?.url ?? '')
      // The test is stopped, but cannot clean up until the card has been authorised.
      const resume = stripe.fail(/payment_links/, 'hang', { times: 100 })
      stop.abort()
      await expect.poll(() => stripe.requests().at(-1), { timeout: 10_000 }).toMatch(/POST .*payment_links\//)
      await pay(kept?.url)
      resume()
    })
    expect({ status, result: last.result }).toEqual({ status: 130, result: 'stopped' })
    expect(stripe.links().map(({ active }) => active)).toEqual([false, false])
    expect(
      stripe
        .sessions()
        .map(one => one.status)
        .sort(),
    ).toEqual(['complete', 'expired'])
    expect(stripe.intents().at(-1)?.status).toBe('canceled')
    expect(stripe.readers()).toEqual([])
  })

  it('can be stopped in the middle of the simulation', async ({ expect }) => {
    const stop = new AbortController()
    const onProgress = () => stop.abort()
    const test = await testPayments({
      key: undefined,
      signal: stop.signal,
      onProgress,
      version: '0',
      log: quietLog,
    })
    expect([test.is, test.checks.at(-1)?.name, notOk(test.checks)]).toEqual(['stopped', 'clean-up', []])
  })

  it('gives up on links that nobody pays', async context => {
    const { run, keyFile, venue, proof } = await setUp(context)
    const answer = await run([...(await keyFile()), ...venue], undefined, 0)
    context.expect(answer).toMatchObject({ status: 1, last: { result: 'timed-out' } })
    context.expect(await proof()).toBeUndefined()
  })

  it('unlocks a live key on the page only after a pass against Stripe', async context => {
    const { expect } = context
    const { stripe, cluster, namespace, pay } = await setUp(context)
    await using app = await startApp(cluster, { namespace, stripeAt: stripe.url })
    const page = app.page()
    await page.session.setUp({
      operationId: newId(),
      username: 'ines',
      name: 'Ines',
      password: 'lighthouse-7',
    })
    const key = stripe.addKey({ mode: 'live' })
    const connect = () => page.stripe.connect({ operationId: newId(), key })
    async function runTest(input: { key?: string }) {
      await page.paymentTest.start(input)
      for await (const { test } of await page.paymentTest.state()) {
        if (test?.is !== 'running') return test
        for (const { url } of test.links) await pay(url)
      }
      return undefined
    }
    await expect(runTest({ key })).rejects.toMatchObject({ data: { why: 'needs-test' } })
    expect(await runTest({})).toMatchObject({ is: 'passed', against: 'simulation' })
    await expect(connect()).rejects.toMatchObject({ data: { why: 'not-proven' } })
    expect(stripe.requests()).toEqual([])
    const test = await runTest({ key: stripe.key })
    expect([test?.is, notOk(test?.checks ?? [])]).toEqual(['passed', []])
    expect(await connect()).toMatchObject({ mode: 'live', provenAt: expect.any(String) })
  })
})

it('has removed every temporary venue', async ({ expect }) => {
  expect(await temporaryVenues()).toEqual([])
})
