import { defaultNamespace } from '../../../data/keyspace'
import { isPacked, startCommand } from '../../../platform/installation'

/** The command that starts this application, whether it is packaged or run from its folder. */
const program = () =>
  process.versions.electron && !process.defaultApp && !isPacked() ? quoted(process.execPath) : startCommand()

/** Quotes an argument for any shell. */
const quoted = (text: string) => (/^[\w@%+=:,./\\-]+$/.test(text) ? text : `"${text}"`)

/** The command that starts another till on this computer, with its own data folder and this till's nodes. */
export function anotherTill(
  dataDir: string,
  { endpoints, namespace }: { endpoints: readonly string[]; namespace: string },
): string {
  return [
    program(),
    `--data-dir ${quoted(`${dataDir}-2`)}`,
    `--endpoints ${endpoints.join(',')}`,
    ...(namespace === defaultNamespace ? [] : [`--namespace ${quoted(namespace)}`]),
  ].join(' ')
}
