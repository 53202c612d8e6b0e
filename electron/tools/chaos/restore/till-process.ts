import { apiPrefix } from '#shared/api/venue-server'
import { newId } from '#shared/base/ids'
import type { Services } from '../../../application/capabilities'
import { type AppLifecycle, beginLife } from '../../../application/startup/life'
import { seededRandom } from '../../../services/demo/venue/random'
import { serveTasks } from '../../bench/processes'
import { quietLog } from '../../testing/log'
import { patiently } from '../patiently'
import { openRecorder } from '../till/recorder'
import { runWindow } from '../till/run-window'
import { connectStripe, finishStripeWork } from '../till/stripe'
import type { ChaosStartInput } from '../till/terminal-process'
import { type ChaosWindow, manager } from '../till/window'
import { venue } from '../venue'
import { operationsOf, settle } from './operations'

/* A till in a run with restores. It runs the full application, driven by simulated cashiers instead of pages. */

export type TillInput = Omit<ChaosStartInput, 'holdTtlMs' | 'clockAheadMs' | 'operations'>

const reportsWithinMs = 120_000

let life: AppLifecycle | undefined
let given: TillInput
let windows: ChaosWindow[] | undefined
let working = false
let work: Promise<void>[] = []

function services(): Services {
  const started = life?.services()
  if (!started) throw new Error('The till does not run')
  return started
}

function openWindows(): ChaosWindow[] {
  const { id, seed } = given
  const seller = { username: `seller-${id}`, name: `Seller ${id}`, approvedBy: `seller-${id}` }
  const terminal = { ...services(), id, seller }
  const recorder = openRecorder(given.recordPath)
  return Array.from({ length: given.windows }, (_, n) => {
    const own = {
      random: seededRandom(seed, id, given.life, n),
      held: [],
      unsettled: [],
      sold: [],
      visits: [],
    }
    return { terminal, clock: terminal.clock, recorder, ...own }
  })
}

const tasks = {
  /** @returns the address of its API */
  async start(input: TillInput): Promise<string> {
    given = input
    const { id, dataDir, endpoints, namespace, mutant = '' } = input
    process.env.CAMPAIGN_MUTANT = mutant
    const log = quietLog.child({ 'labels.till': id })
    life = beginLife({
      dataDir,
      endpoints,
      namespace,
      log,
      version: 'campaign',
      stripeAt: input.stripe?.url,
      restart() {},
      startAgain() {},
      startAsSaved() {},
    })
    await life.ready
    if (input.stripe) await connectStripe(services(), input.stripe)
    const settings = { reach: 'computer', port: 0, servesApi: true } as const
    const { addresses } = await patiently(() =>
      services().venueServer.set(manager, { operationId: newId(), settings }),
    )
    return addresses[0] + apiPrefix
  },

  async useMailServer(port: number): Promise<void> {
    const server = { host: '127.0.0.1', port, encryption: 'none', sender: 'house@example.test' } as const
    await services().mail.setServer(manager, { operationId: newId(), server })
  },
  makeKey: (name: string) =>
    services().apiKeys.create(manager, { keyId: newId(), name, task: 'sell', perMinute: 60_000 }),
  revokeKey: (keyId: string) => patiently(async () => services().apiKeys.revoke(manager, { keyId })),

  settle: () => patiently(() => settle(services(), [venue.eventId], 'EUR'), reportsWithinMs),

  finishStripeWork: () => finishStripeWork(services()),

  async sell(): Promise<void> {
    windows ??= openWindows()
    working = true
    work = windows.map(window => runWindow(window, operationsOf(services()), given.thinkMs, () => working))
  },

  /** Stops the windows, which first settle and release anything still open. */
  async stop(): Promise<void> {
    working = false
    await Promise.all(work)
  },
}
export type TillTasks = typeof tasks

serveTasks(tasks)
