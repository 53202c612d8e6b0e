import type { Stop } from '#shared/computers/topology'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { standstillText } from '../../../ui/text/later'
import { withLocalNetwork } from '../../../ui/text/till-system'
import type { StandstillState } from './use-standstill'

const text = standstillText

/** The text for an outage: the main message, further details and the label of the repair link. */
export function stopWords(
  { topology, stop }: StandstillState,
  timeZone: string,
): { says: string; more?: string; link?: string } {
  switch (stop.is) {
    case 'starting':
      return { says: text.starting, link: text.stuck }
    case 'switch-on': {
      const { names, needed } = stop
      return {
        says: needed < names.length ? text.switchOnSome(names, needed) : text.switchOn(names),
        more: withLocalNetwork(topology.way === 'one' ? `${text.onlyCopy} ${text.ifOn}` : text.ifOn),
        link: text.broken(names),
      }
    }
    case 'asking':
      return {
        says: text.asking(stop.names, stop.since && dayAndTime(stop.since, venueNow(), timeZone)),
        more: text.askingWhy,
        link: text.broken(stop.names),
      }
    case 'damaged':
      return { says: text.damaged(stop.names), more: text.damagedNext, link: text.broken(stop.names) }
    case 'taking-over':
      return { says: text.takingOver }
    case 'shut-out':
    case 'clone':
      return { says: text[stop.is], more: text.needsCode, link: text.enterCode }
  }
}

/** Whether this computer no longer belongs to the venue. If so, any user is allowed to enter a join code. */
export const needsCode = ({ is }: Stop): boolean => is === 'shut-out' || is === 'clone'

/** Whether the outage will end without intervention. */
export const isPassing = ({ is }: Stop): boolean => is === 'starting' || is === 'taking-over'
