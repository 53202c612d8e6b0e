import { setTimeout as pause } from 'node:timers/promises'
import { auditCommand } from '../../hosts/cli/audit'
import type { ChaosViolation } from './checker'
import type { ChaosEnvironment } from './faults/fault'
import type { ReplicaSnapshot } from './history'
import { patiently } from './patiently'

/** Waits until the store stops changing, then collects its final state and every terminal's view of it. */
export async function quiet({ cluster, terminals }: Pick<ChaosEnvironment, 'cluster' | 'terminals'>) {
  for (let tries = 1; ; tries++) {
    const { revision } = await patiently(() => cluster.direct.range('', '\0', { limit: 1 }))
    const shown = await Promise.all(terminals.map(terminal => terminal.picture(revision, 10_000)))
    const finalKeys = new Map<string, string>()
    let at = 0
    for await (const page of cluster.direct.pages('')) {
      at = page.revision
      for (const { key, value } of page.kvs) finalKeys.set(key, value)
    }
    const pictures = shown.filter((picture): picture is ReplicaSnapshot => picture !== undefined)
    if ((at === revision && pictures.every(picture => picture.revision <= revision)) || tries === 10)
      return { revision: at, pictures, finally: finalKeys }
    await pause(1_000)
  }
}

/** Runs the audit as the command line does. `kept` is the net amount taken for the orders, by currency. */
export async function audit(
  endpoints: string[],
  namespace: string,
): Promise<{ violations: ChaosViolation[]; kept: Record<string, number> }> {
  const out: string[] = []
  await auditCommand.run({
    flags: { endpoints, dataDir: '', namespace, json: true },
    values: {},
    positionals: [],
    signal: new AbortController().signal,
    io: { out: line => void out.push(line), err: () => {} },
  })
  const result = JSON.parse(out.at(-1) ?? '{}') as {
    kept: Record<string, number>
    violations: { rule: string; keys: string[]; detail: string }[]
  }
  const violations = result.violations.map(({ rule, keys, detail }) => ({
    rule: `audit: ${rule}`,
    counts: 'other' as const,
    about: `${keys.slice(0, 4).join(' ')}: ${detail}`,
  }))
  return { violations, kept: result.kept }
}
