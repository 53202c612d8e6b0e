import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { JsonTestResults } from 'vitest/reporters'
import { runTool } from '../../platform/os/run-tool'
import { hasMailServers } from './mail-server'
import { hasMicromamba, newestNode } from './newest-node'

/** The tests to rerun, as pairs of path prefix and title prefix. */
const repeated = Object.entries({
  'electron/cluster/etcd/connection/secured.': 'checks the certificate against',
  'electron/cluster/etcd/connection-test/connection-test.': 'are taken on both sides',
  'electron/services/tills/invitations/invitations.': 'lets a till with a code sell',
  ...(hasMailServers && { 'electron/services/mail/orders.': 'shows a message that comes back' }),
})

it.skipIf(!hasMicromamba)(
  'runs the encryption, invitation and sales tests on the latest Node (only if micromamba can fetch it)',
  { timeout: 600_000 },
  async () => {
    const node = await newestNode()
    process.stdout.write(`The newest Node is ${await runTool(node, ['--version'])}`)
    const folder = await mkdtemp(join(tmpdir(), 'box-office-newest-node-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    const report = join(folder, 'report.json')
    await runTool(node, [
      ...['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`],
      `--testNamePattern=${repeated.map(([, title]) => title).join('|')}`,
      ...repeated.map(([path]) => path),
      // Failures are read from the report.
    ]).catch(() => {})

    const { testResults, success }: JsonTestResults = JSON.parse(await readFile(report, 'utf8'))
    const results = testResults.flatMap(file => file.assertionResults)
    expect(
      results.flatMap(({ title, failureMessages }) => failureMessages?.map(text => `${title}: ${text}`)),
    ).toEqual([])
    const passed = results.filter(({ status }) => status === 'passed').map(({ title }) => title)
    for (const [, title] of repeated) expect(passed).toContainEqual(expect.stringContaining(title))
    expect(success).toBe(true)
  },
)
