import type { ProcedureName, Service } from '#shared/contract/service'
import type { HallList } from '#shared/halls/contract'
import { packPlan } from '#shared/halls/packed'
import { planFromSections } from '#shared/halls/sections'
import { type ObservableState, toldState, venueOf } from '../../data/replica'
import { createDrafts } from './drafts'
import { createHallEdits, type HallsOptions } from './hall-edits'
import { hallList, looseSections } from './listing'
import { createPublishing } from './publishing'

/** Halls, their layouts, and the drafts and published versions of their plans. */
export interface HallService extends Service<'halls', Exclude<ProcedureName<'halls'>, 'list'>> {
  readonly list: ObservableState<HallList>
}

export function createHalls(options: HallsOptions): HallService {
  const { replica } = options
  const list = toldState(hallList(replica.state, options.clock.now()))
  // The listener lives as long as the replica.
  replica.onChange(({ anew, halls, edited, presences }) => {
    if (!anew && !halls && edited.size + presences.size === 0) return
    const now = hallList(replica.state, options.clock.now())
    if (JSON.stringify(now) !== JSON.stringify(list.state())) list.set(now)
  })
  return {
    list,
    ...createHallEdits(options),
    ...createDrafts(options),
    ...createPublishing(options),
    async readLoose() {
      const { state } = replica
      return { pieces: packPlan(planFromSections(looseSections(state), venueOf(state)?.stages ?? [])) }
    },
  }
}
