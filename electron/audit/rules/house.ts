import { keyspace } from '../../keyspace'
import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const houseReferences: Rule<Facts> = {
  name: 'house-references',
  sentence:
    'Areas and ticket types are of events that there are; a seated area is of a section in the version it names, ' +
    'a ticket type for an area names one of its event.',
  *findings({ events, areas, sections, ticketTypes }) {
    for (const area of areas.values()) {
      if (!events.has(area.eventId)) yield { keys: [area.key], detail: `there is no event ${area.eventId}` }
      if (area.kind !== 'seated') continue
      const version = sections.get(area.sectionKey)?.version
      if (version !== area.sectionVersion)
        yield {
          keys: [area.key, area.sectionKey],
          detail: `names version ${area.sectionVersion}; there is ${version ?? 'none'}`,
        }
    }
    for (const [key, { eventId, areaId }] of ticketTypes) {
      if (!events.has(eventId)) yield { keys: [key], detail: `there is no event ${eventId}` }
      if (areaId !== undefined && !areas.has(keyspace.area.key(eventId, areaId)))
        yield { keys: [key], detail: `there is no area ${areaId}` }
    }
  },
}

const planReferences: Rule<Facts> = {
  name: 'plan-references',
  sentence: "An event's plan is a version that was published, and the sections of such a version are stored.",
  *findings({ eventPlans, plans, sections }) {
    for (const [key, planKey] of eventPlans) {
      const plan = plans.get(planKey)
      if (!plan || plan.isDraft)
        yield { keys: [key, planKey], detail: `${planKey} is ${plan ? 'a draft' : 'not there'}` }
    }
    const stored = new Set([...sections.keys()].map(key => keyspace.section.parts(key)?.[1]))
    for (const [key, { sectionIds }] of plans)
      for (const sectionId of sectionIds)
        if (!stored.has(sectionId)) yield { keys: [key], detail: `there is no section ${sectionId}` }
  },
}

const importGone: Rule<Facts> = {
  name: 'import-gone',
  sentence: 'An import that was taken back has left no ledger, and so no order and no audit record.',
  *findings({ importsTakenBack, ledgers }) {
    for (const id of importsTakenBack.filter(id => ledgers.has(id)))
      yield {
        keys: [keyspace.importRun.key(id), keyspace.ledger.key(id)],
        detail: 'its ledger is still there',
      }
  },
}

export const houseRules = [houseReferences, planReferences, importGone]
