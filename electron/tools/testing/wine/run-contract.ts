/** Runs under Wine. Prints the results of the platform contract cases and the computer checks. */
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { platform } from '../../../platform/os'
import { contract } from '../../../platform/os/contract'

async function runCases(): Promise<Record<string, string>> {
  const outcomes: Record<string, string> = {}
  for (const [title, check] of Object.entries(contract))
    outcomes[title] = await check(await mkdtemp(join(tmpdir(), 'contract-'))).then(
      () => 'passed',
      (error: Error) => error.stack ?? error.message,
    )
  return outcomes
}

const runChecks = async () => ({
  clock: await platform.checks.isClockSynchronised(),
  firewall: await platform.checks.firewall('C:\\Till\\node.exe'),
})

process.stdout.write(JSON.stringify(await (process.argv[2] === 'checks' ? runChecks() : runCases())))
