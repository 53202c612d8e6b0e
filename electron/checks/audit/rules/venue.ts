import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

const venueReferences: AuditRule<Facts> = {
  name: 'house-references',
  *findings({ events, areas, sections, ticketTypes }) {
    for (const area of areas.values()) {
      if (!events.has(area.eventId)) yield { keys: [area.key], detail: coded.finding.noEvent(area.eventId) }
      if (area.kind !== 'seated') continue
      const version = sections.get(area.sectionKey)?.version
      if (version !== area.sectionVersion)
        yield {
          keys: [area.key, area.sectionKey],
          detail: coded.finding.versionWrong(
            area.sectionVersion,
            version?.toString() ?? coded.finding.none(),
          ),
        }
    }
    for (const [key, { eventId, areaId }] of ticketTypes) {
      if (!events.has(eventId)) yield { keys: [key], detail: coded.finding.noEvent(eventId) }
      if (areaId !== undefined && !areas.has(keyspace.area.key(eventId, areaId)))
        yield { keys: [key], detail: coded.finding.noArea(areaId) }
    }
  },
}

const planReferences: AuditRule<Facts> = {
  name: 'plan-references',
  *findings({ eventPlans, plans, sections }) {
    for (const [key, planKey] of eventPlans) {
      const plan = plans.get(planKey)
      if (!plan || plan.isDraft)
        yield { keys: [key, planKey], detail: coded.finding[plan ? 'planIsDraft' : 'planMissing'](planKey) }
    }
    const stored = new Set([...sections.keys()].map(key => keyspace.section.parts(key)?.[1]))
    for (const [key, { sectionIds }] of plans)
      for (const sectionId of sectionIds)
        if (!stored.has(sectionId)) yield { keys: [key], detail: coded.finding.noSection(sectionId) }
  },
}

const importGone: AuditRule<Facts> = {
  name: 'import-gone',
  *findings({ importsTakenBack, allSequences }) {
    for (const id of importsTakenBack.filter(id => allSequences.has(id)))
      yield {
        keys: [keyspace.importRun.key(id), keyspace.ledger.key(id)],
        detail: coded.finding.ledgerLeft(),
      }
  },
}

const pictureReferences: AuditRule<Facts> = {
  name: 'picture-references',
  *findings({ pictures: { used, found } }) {
    for (const key of used) if (!found.has(key)) yield { keys: [key], detail: coded.finding.notThere() }
  },
}

export const venueRules = [venueReferences, planReferences, pictureReferences, importGone]
