import type { DrawersState } from '#shared/drawers/contract'
import type { DocumentTexts } from '#shared/drawers/paper/index'
import { timeZoneNow } from '../../stores/terminal'
import { format, methodWords, named } from '../../ui/text'
import { drawerPaperText, paperNumbersText } from '../../ui/text/later'

export const drawerName = drawerPaperText.drawerNamed

/** Formats a business day such as `2026-11-20` for display. */
export const dayInWords = (day: string): string => format.date(day, 'UTC', { dateStyle: 'medium' })

export const personName = ({ people }: DrawersState, username: string): string =>
  (Object.hasOwn(people, username) && people[username]) || username

/** On screen, drawer documents use the user's language. */
export const paperWords = ({ people }: DrawersState): DocumentTexts => ({
  drawerPaperText,
  paperNumbersText,
  methodWords,
  format,
  named,
  people,
  timeZone: timeZoneNow(),
})
