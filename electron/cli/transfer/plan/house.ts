import type { HallRow } from '#shared/contract/halls'
import type { PlanVersionId } from '#shared/domain/event'
import { folded } from '#shared/domain/folded'
import { languageFor } from '#shared/domain/house-languages'
import { isRefusal } from '#shared/errors/refusals'
import { unpackPlan } from '#shared/hall/packed'
import type { HallPlan } from '#shared/hall/plan'
import { catalogues } from '#shared/languages/all'
import type { Sentence } from '#shared/languages/en/refusals'
import type { Catalogue } from '#shared/languages/index'
import { createReplica, settingOf, venueOf } from '../../../replica'
import { systemClock } from '../../../services/clock'
import { createHalls, type Halls } from '../../../services/halls'
import { withCluster } from '../../cluster-access'
import { CommandFailure, type Invocation } from '../../command'
import { commandBook, trailId } from '../../trail'

export interface House {
  halls: Halls
  /** The words of the house's books. */
  words: Catalogue
  planOf(id: PlanVersionId): Promise<HallPlan>
}

/** Runs `work` with the halls' service, as a till does. @throws CommandFailure in place of a refusal */
export function withHouse<T>(invocation: Invocation, work: (house: House) => Promise<T>): Promise<T> {
  return withCluster(invocation, async (connection, log) => {
    // A replica would wait for ever for a cluster that does not answer.
    await connection.get('venue:')
    const replica = createReplica({ connection, log, now: systemClock.now })
    try {
      await replica.ready
      if (!venueOf(replica.state))
        throw new CommandFailure(
          'This house is not set up yet. Start the application once, and give the house its name.',
        )
      const book = commandBook(connection)
      const halls = createHalls({ connection, replica, book, clock: systemClock, terminalId: trailId })
      const words = catalogues[languageFor('books', settingOf(replica.state, 'venue')?.languages)]
      return await work({ halls, words, planOf: async id => unpackPlan((await halls.read(id)).pieces) })
    } catch (error) {
      if (!isRefusal(error)) throw error
      const { what, next } = (catalogues.en.refusalText[error.code] as (data: unknown) => Sentence)(
        error.data,
      )
      throw new CommandFailure(`${what} ${next}`, 1, { cause: error })
    } finally {
      replica.close()
    }
  })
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
