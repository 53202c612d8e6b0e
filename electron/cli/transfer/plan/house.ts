import { folded } from '#shared/base/folded'
import { languageFor } from '#shared/base/house-languages'
import { isRefusal, type Refusal } from '#shared/contract/refusals'
import type { PlanVersionId } from '#shared/events/event'
import type { HallRow } from '#shared/halls/contract'
import { unpackPlan } from '#shared/halls/packed'
import type { HallPlan } from '#shared/halls/plan'
import { catalogues } from '#shared/languages/all'
import { allInEnglish } from '#shared/languages/coded'
import type { Catalogue } from '#shared/languages/index'
import type { Sentence } from '#shared/languages/sentence'
import { createReplica, settingOf, venueOf } from '../../../replica'
import { createHalls, type Halls } from '../../../services/halls/service'
import { systemClock } from '../../../terminal/clock'
import { withinLevel } from '../../../terminal/house-level'
import { type Access, withCluster } from '../../cluster-access'
import { CommandFailure } from '../../command'
import { commandBook, trailId } from '../../trail'

export interface House {
  halls: Halls
  /** The words of the house's books. */
  words: Catalogue
  /** Until then a plan can only be a draft. */
  isSetUp: boolean
  planOf(id: PlanVersionId): Promise<HallPlan>
}

/** Runs `work` with the halls' service, as a till does. @throws CommandFailure in place of a refusal */
export function withHouse<T>(invocation: Access, work: (house: House) => Promise<T>): Promise<T> {
  return withCluster(invocation, async (connection, log) => {
    // A replica would wait for ever for a cluster that does not answer.
    await connection.get('venue:')
    const replica = createReplica({ connection, log, now: systemClock.now })
    try {
      await replica.ready
      const guarded = withinLevel(connection, replica)
      const book = commandBook(guarded)
      const halls = createHalls({
        connection: guarded,
        replica,
        book,
        clock: systemClock,
        terminalId: trailId,
      })
      const words = catalogues[languageFor('books', settingOf(replica.state, 'venue')?.languages)]
      const isSetUp = venueOf(replica.state) !== undefined
      return await work({
        halls,
        words,
        isSetUp,
        planOf: async id => unpackPlan((await halls.read(id)).pieces),
      })
    } catch (error) {
      if (!isRefusal(error)) throw error
      throw new CommandFailure(sentenceOf(error), 1, { cause: error })
    } finally {
      replica.close()
    }
  })
}

function sentenceOf({ code, data }: Refusal): string {
  const { what, next } = (catalogues.en.refusalText[code] as (data: unknown) => Sentence)(allInEnglish(data))
  return `${what} ${next}`
}

export type Layout = HallRow['layouts'][number]

/** Finds a hall or a layout by its id or its name. @throws CommandFailure if several have that name */
export function named<T extends { name: string }>(
  things: readonly T[],
  idOf: (thing: T) => string,
  asked: string,
) {
  const byId = things.find(thing => idOf(thing) === asked)
  const byName = things.filter(
    ({ name }) => name === asked || (folded(asked) && folded(name) === folded(asked)),
  )
  if (!byId && byName.length > 1)
    throw new CommandFailure(
      `Several are called "${asked}". Use one of these ids: ${byName.map(idOf).join(', ')}.`,
      2,
    )
  return byId ?? byName[0]
}

export const namesOf = (things: readonly { name: string }[]): string =>
  things.map(({ name }) => `"${name}"`).join(', ')
