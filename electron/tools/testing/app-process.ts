import { createInterface } from 'node:readline'
import { createRouterClient } from '@orpc/server'
import { createApp } from '../../application/startup'
import { quietLog } from './log'

/*
 * Runs the whole application in a separate process, for tests that kill it: node --import tsx app-process.ts
 * '{"dataDir","endpoints","namespace"}'. It prints a line when ready, then one response line for each JSON request line
 * such as `{"call":"selling.hold","input":{…}}`.
 */

const app = createApp({ ...JSON.parse(process.argv[2] ?? '{}'), log: quietLog, version: '0.0.0-test' })
await app.ready
const page = createRouterClient(app.router, { context: app.openPage() }) as unknown
const say = (value: unknown) => process.stdout.write(`${JSON.stringify(value)}\n`)
say({ ready: true })

for await (const line of createInterface({ input: process.stdin })) {
  const { call, input } = JSON.parse(line) as { call: string; input: unknown }
  const procedure = call.split('.').reduce((node, name) => (node as Record<string, unknown>)[name], page) as (
    input: unknown,
  ) => Promise<unknown>
  say(
    await procedure(input).then(
      value => ({ value }),
      (error: unknown) => ({ problem: String(error) }),
    ),
  )
}
