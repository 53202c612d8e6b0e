import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { JsonTestResults } from 'vitest/reporters'
import { runTool } from '../../platform/os/run-tool'
import { hasMicromamba, newestNode } from './newest-node'

const repeated = [
  'electron/cluster/etcd/connection/secured.etcd.test.ts',
  'electron/cluster/etcd/connection-test/connection-test.long.test.ts',
  'electron/services/tills/invitations/invitations.long.test.ts',
  'electron/services/mail/orders.long.test.ts',
]

it.skipIf(!hasMicromamba)(
  'runs the encryption, invitation and email tests on the latest Node (only if micromamba can fetch it)',
  { timeout: 600_000 },
  async () => {
    const node = await newestNode()
    process.stdout.write(`The newest Node is ${await runTool(node, ['--version'])}`)
    const folder = await mkdtemp(join(tmpdir(), 'box-office-newest-node-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    const report = join(folder, 'report.json')
    await runTool(node, [
      ...['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`],
      ...repeated,
      // Failures are read from the report.
    ]).catch(() => {})

    const { testResults, success }: JsonTestResults = JSON.parse(await readFile(report, 'utf8'))
    const results = testResults.flatMap(file => file.assertionResults)
    expect(
      results.flatMap(({ title, failureMessages }) => failureMessages?.map(text => `${title}: ${text}`)),
    ).toEqual([])
    expect(testResults).toHaveLength(repeated.length)
    expect(success).toBe(true)
  },
)
