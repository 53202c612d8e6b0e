import { writeWhole } from '../../../platform/files/write-whole'
import { readFile } from '../../../platform/os/file-system'
import { expire } from './checkout'
import type { Key } from './keys'
import { type Context, daySeconds, emptyLedger, find, forgetBefore, type Ledger, newId } from './ledger'
import { cancel } from './payments'

const emptyState = () => ({
  port: 0,
  key: newId('rk_test'),
  holdsRefunds: false,
  keys: new Map<string, Key>(),
  ledgers: new Map<string, Ledger>(),
})
type State = ReturnType<typeof emptyState>

async function readState(file: string): Promise<State> {
  try {
    return JSON.parse(await readFile(file, 'utf8'), (_, value) =>
      Array.isArray(value?.table) ? new Map(value.table) : value,
    )
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return emptyState()
    throw error
  }
}

/** Lets everything happen that has become due. There are no timers, so a test only has to move the clock. */
function catchUp(context: Context): Context {
  for (const [id, deadline] of context.deadlines) {
    if (deadline > context.now) continue
    const session = context.sessions.get(id)
    if (session) expire(context, session)
    else cancel(context, find(context.intents, id), 'expired')
  }
  forgetBefore(context.events, context.now - 30 * daySeconds)
  forgetBefore(context.answers, context.now - daySeconds)
  return context
}

interface Settings extends Pick<Context, 'country' | 'currency' | 'onEvent'> {
  now(): number
  file: string | undefined
}

export type World = Awaited<ReturnType<typeof openWorld>>

/** All accounts of a stand-in, kept in `file` if there is one. */
export async function openWorld({ now, file, ...settings }: Settings) {
  const state = file ? await readState(file) : emptyState()
  const url = () => `http://127.0.0.1:${state.port}`
  let written = ''
  let saving = Promise.resolve()

  function contextOf({ account, livemode }: Pick<Ledger, 'account' | 'livemode'>): Context {
    const ledger = state.ledgers.get(`${account} ${livemode}`) ?? emptyLedger(account, livemode)
    state.ledgers.set(`${account} ${livemode}`, ledger)
    return catchUp({
      ...ledger,
      ...settings,
      now: Math.floor(now() / 1_000),
      url: url(),
      holdsRefunds: state.holdsRefunds,
    })
  }

  async function write(path: string): Promise<void> {
    const content = JSON.stringify(state, (_, value) =>
      value instanceof Map ? { table: [...value] } : value,
    )
    if (content !== written) await writeWhole(path, content)
    written = content
  }

  return {
    state,
    url,
    contextOf,
    contexts: (): Context[] => [...state.ledgers.values()].map(contextOf),
    save(): Promise<void> {
      if (file) saving = saving.catch(() => {}).then(() => write(file))
      return saving
    },
  }
}
