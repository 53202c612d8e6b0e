import { randomInt } from 'node:crypto'
import { z } from 'zod'
import { type DoorChoice, doorChoice } from '#shared/door/contract'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import type { Uses } from '../../terminal/uses'
import { clockSlackMs, type DoorList } from './list'

const post = z.object({
  choice: doorChoice,
  /** The business day on which the door was opened. */
  day: z.number(),
  by: z.string().optional(),
  phones: z.object({ code: z.string(), port: z.number() }).optional(),
})
type Post = z.infer<typeof post>

/** The listener that phones connect to. */
export interface Phones {
  port: number
  addresses: string[]
  close(): Promise<void>
}

const usualPort = 8481
/** Excludes characters that look alike. Twelve characters give 54 bits. */
const letters = 'acdefghjkpqrtuvwxy34679'
const drawCode = () => Array.from({ length: 12 }, () => letters[randomInt(letters.length)]).join('')

interface PostOptions extends Uses<'log'> {
  list: DoorList
  listen(phones: NonNullable<Post['phones']>): Promise<Phones>
  onChange(): void
}

export type KeptPost = Awaited<ReturnType<typeof keepPost>>

/** This till's door settings and phones for tonight. Both survive a restart and expire in the morning. */
export async function keepPost(path: string, { list, listen, onChange, log }: PostOptions) {
  const complain = (err: unknown) =>
    void log.warn({ 'event.action': 'door-not-kept', err }, 'could not save the door settings')
  let kept = (await readJsonFile(path, z.object({ post: post.optional() })).catch(complain))?.post
  let listener: Phones | undefined
  let turn = Promise.resolve()
  const current = () => (kept && list.today(-clockSlackMs) <= kept.day ? kept : undefined)

  async function become(wanted: Post | undefined): Promise<void> {
    let next = wanted
    if (listener && next?.phones?.code !== kept?.phones?.code) {
      await listener.close()
      listener = undefined
    }
    if (next?.phones && !listener) {
      listener = await listen(next.phones)
      next = { ...next, phones: { ...next.phones, port: listener.port } }
    }
    if (next === kept) return
    kept = next
    onChange()
    await writeJsonFile(path, { post: next }).catch(complain)
  }

  function change(next: (now: Post | undefined) => Post | undefined): Promise<void> {
    const changing = turn.then(() => become(next(current())))
    turn = changing.catch(() => {})
    return changing
  }

  return {
    current,
    phoneAddresses: () => listener?.addresses.map(address => `${address}/#${kept?.phones?.code}`) ?? [],
    open: (choice: DoorChoice, by: string | undefined) =>
      change(now => {
        const day = list.today()
        return { choice, by, day, phones: now?.day === day ? now.phones : undefined }
      }),
    shut: () => change(() => undefined),
    setPhones: (areOn: boolean) =>
      change(
        now =>
          now && {
            ...now,
            phones: areOn ? (now.phones ?? { code: drawCode(), port: usualPort }) : undefined,
          },
      ),
    /** Expires the settings once their night is over, and listens for phones again after a restart. */
    look: () => change(now => now),
    close: () => turn.then(() => listener?.close()),
  }
}
