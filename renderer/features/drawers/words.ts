import type { DrawersState } from '#shared/drawers/contract'
import type { DocumentTexts } from '#shared/drawers/paper/index'
import { timeZoneNow } from '../../stores/terminal'
import { format, methodWords, named } from '../../ui/text'
import { drawerPaperText, paperNumbersText } from '../../ui/text/later'

export const drawerName = drawerPaperText.drawerNamed

/** A business day such as `2026-11-20`, in words. */
export const dayInWords = (day: string): string => format.date(day, 'UTC', { dateStyle: 'medium' })

export const personName = ({ people }: DrawersState, username: string): string =>
  (Object.hasOwn(people, username) && people[username]) || username

/** The screen shows a paper of the drawer in the user's language. */
export const paperWords = ({ people }: DrawersState): DocumentTexts => ({
  drawerPaperText,
  paperNumbersText,
  methodWords,
  format,
  named,
  people,
  timeZone: timeZoneNow(),
})
