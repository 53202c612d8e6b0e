import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import type { keyspace } from '../../data/keyspace'
import { startFoyer } from './foyer'
import { workerCluster } from './worker-cluster'

/** Starts a till that is audited at the end, and provides the `import` and `export` commands for its venue. */
export async function startImporting(
  answerOf: (args: string[]) => Promise<{ status: number; out: string[]; err: string[] }>,
  prepare: (keys: Connection) => Promise<unknown>,
) {
  const foyer = await startFoyer(prepare)
  const folder = await mkdtemp(join(tmpdir(), 'lists-'))

  async function run(command: string, ...args: string[]) {
    const where = [
      '--endpoints',
      (await workerCluster()).endpoints.join(),
      '--namespace',
      foyer.keys.namespace,
    ]
    const { status, out, err } = await answerOf([command, ...where, ...args, '--json'])
    return { status, said: err.join('\n'), ...JSON.parse(out.at(-1) ?? '{}') }
  }

  return {
    foyer,
    folder,
    run,
    async imported(name: string, lines: string[], ...flags: string[]) {
      await writeFile(join(folder, name), `${lines.join('\n')}\n`)
      return run('import', join(folder, name), ...flags)
    },
    takenBack: (name: string) => run('import', join(folder, name), '--take-back'),
    async close() {
      await foyer[Symbol.asyncDispose]()
      await rm(folder, { recursive: true, force: true })
    },
  }
}
export type Importing = Awaited<ReturnType<typeof startImporting>>

/** The performances or customers created or changed by imports. */
export const broughtOf = async <Kind extends typeof keyspace.event | typeof keyspace.user>(
  { foyer }: Importing,
  kind: Kind,
) => (await allUnder(foyer.keys, kind.prefix())).map(kv => kind.read(kv)).filter(record => record.brought)
