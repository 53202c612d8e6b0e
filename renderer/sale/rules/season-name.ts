import type { TicketLine } from '#shared/orders/order'
import { basketText, named } from '../../ui/text'

/** The name of a ticket's package, with a note if the season ticket is on a card. */
export const seasonNameOf = ({ season }: Pick<TicketLine, 'season'>): string | undefined =>
  season && (season.card ? basketText.onCard(named(season.name)) : named(season.name))
