import { setImmediate } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { isListed } from '#shared/events/event'
import { ruleOf, usualHoldRules } from '#shared/house-seats/rules'
import { coded } from '#shared/languages/coded'
import { rangesOf } from '#shared/selling/block'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { keyspace } from '../../data/keyspace'
import { holdRulesOf, loadedEvents } from '../../data/replica'
import { editRecord, found } from '../../terminal/edit-record'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { TerminalParts } from '../../terminal/uses'
import type { SellingService } from '../selling'
import { agenciesAt } from './agencies'
import { dueAmong, type HeldPlace, heldPlaces } from './held-places'
import { restOfRun } from './runs'

export function createRules(options: TerminalParts): Service<'holds', 'list' | 'setRules'> {
  const { replica, clock } = options
  return {
    async list({ eventId }) {
      const { state } = replica
      const event = found(state.inventories.get(eventId)?.event, 'event', eventId).value
      const places = heldPlaces(state, eventId)
      const due = new Set(dueAmong(state, event, places, clock.now()))
      const byTerms = new Map<string, [HeldPlace, ...HeldPlace[]]>()
      for (const place of places) {
        const terms = JSON.stringify(place.why)
        const alike = byTerms.get(terms)
        if (alike) alike.push(place)
        else byTerms.set(terms, [place])
      }
      const holds = [...byTerms.values()].map(group => ({
        why: group[0].why,
        ranges: rangesOf(group),
        due: rangesOf(group.filter(place => due.has(place))),
      }))
      const awaited = agenciesAt(state, eventId).flatMap(({ agency, isFinal }) => (isFinal ? [] : agency))
      return {
        holds,
        rules: holdRulesOf(state),
        otherDates: restOfRun(options, event).length,
        ...(awaited.length > 0 && { awaited }),
      }
    },

    async setRules(by, { operationId, seen, wanted: rules }) {
      const kind = keyspace.config.holds
      const what = coded.thing.kindsOfHold()
      await editRecord(options, { kind, key: kind.key(), by, what, operationId }, now => {
        if (!isDeepStrictEqual(now?.rules ?? usualHoldRules, seen))
          throw new Refusal('EDITED_MEANWHILE', { what })
        return { value: { ...now, rules }, action: 'hold-rules-set', detail: { rules } }
      })
    },
  }
}

/** Releases the holds that are due, if their kind is set to release automatically. Every till tries, and one succeeds. */
export function releaseByRules(options: TerminalParts & { selling: SellingService }): BackgroundJob {
  const { replica, clock, selling } = options
  async function work() {
    if (!Object.values(holdRulesOf(replica.state)).some(rule => rule.goesByItself)) return
    if (trustedNowMs(options) === undefined) return
    for (const { eventId } of loadedEvents(replica.state)) {
      const { state } = replica
      const event = state.inventories.get(eventId)?.event?.value
      const nowMs = clock.now()
      if (!event || !isListed(event, nowMs)) continue
      const rules = holdRulesOf(state)
      const going = heldPlaces(state, eventId).filter(({ why }) => ruleOf(rules, why)?.goesByItself)
      const due = dueAmong(state, event, going, nowMs)
      if (due.length > 0) await selling.blocks.releaseByRule(eventId, due, state.revision)
      // Yield between events, so that the counter's requests are not delayed.
      else await setImmediate()
    }
  }
  const everyMs = { least: 2_000, most: 5_000 }
  return backgroundJob(options, { name: 'hold-release', does: 'release house seats', everyMs, work })
}
