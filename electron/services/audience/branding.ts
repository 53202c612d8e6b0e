import type { KioskWelcome } from '#shared/audience/contract'
import { legalPage, venueContact } from '#shared/branding/branding'
import { productionOf } from '#shared/events/production-of'
import { listedEvent, settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'

/** The venue's branding as the kiosk shows it. Productions that are still drafts are not revealed. */
export function shownBranding({
  replica: { state },
  clock,
}: Uses<'replica' | 'clock'>): KioskWelcome['branding'] {
  const branding = settingOf(state, 'branding')
  if (!branding) return undefined
  const events = [...state.inventories.values()].flatMap(one => listedEvent(one, clock.now()) ?? [])
  const listed = new Set(events.map(productionOf))
  const pictures = Object.entries(branding.pictures ?? {}).filter(([id]) => listed.has(id))
  return {
    ...venueContact.parse(branding),
    logo: branding.logo,
    pictures: Object.fromEntries(pictures.map(([id, { small }]) => [id, small])),
    legalPages: legalPage.options.filter(page => branding[page]),
  }
}
