import { app, protocol } from 'electron'
import { version } from '../package.json'
import { startFailure } from './cluster/data-folder'
import { atEnd, beforeEnd, end, endInOrder, fail } from './hosts/desktop/ending'
import { keepChromiumOffline } from './hosts/desktop/offline'
import { isOnlyInstance } from './hosts/desktop/only-instance'
import { PAGE_SCHEME } from './hosts/desktop/page-origin'
import { systemPrinters } from './hosts/desktop/printers'
import { keepKeyringEntry, systemSecrets } from './hosts/desktop/secrets'
import { answerStarter } from './hosts/desktop/starter'
import { keepUserDataIn } from './hosts/desktop/user-data'
import { answerTo, type Flags, parseFlags } from './hosts/launch/flags'
import { launch } from './hosts/launch/launch'
import { preferOwnEtcd } from './platform/installation'
import { noLog } from './platform/logging'

const bundle = import.meta.dirname
const args = process.argv.slice(1)

/** Loaded late, so that the nodes start first. */
const loadWindows = () => import('./hosts/desktop/run')

/** The desktop host: the application in Electron. */
async function run(flags: Flags): Promise<void> {
  if (!(await isOnlyInstance(flags))) return end()
  const launched = await launch(flags, 'desktop', version, systemSecrets, systemPrinters)
  if (launched.outcome === 'running')
    return (await loadWindows()).showRunning(flags, launched.record, bundle, noLog)
  atEnd(launched.close)
  // From here on, a new launch waits for this run to end instead of asking it for a window.
  beforeEnd(() => launched.sayEnding().then(() => app.releaseSingleInstanceLock()))
  return (await loadWindows()).runOwned(flags, launched, bundle)
}

// This call would override `--no-sandbox`, which Chromium needs to run as root.
if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
answerStarter()
preferOwnEtcd(bundle)
keepChromiumOffline()
keepKeyringEntry()
endInOrder()
protocol.registerSchemesAsPrivileged([PAGE_SCHEME])

try {
  const answer = answerTo(args)
  if (answer === undefined) {
    const flags = parseFlags(args, 'ignored')
    keepUserDataIn(flags.dataDir)
    run(flags).catch(error => fail(startFailure(flags.dataDir, error)))
  } else process.stdout.write(`${answer}\n`, () => app.exit(0))
} catch (error) {
  fail(error)
}
