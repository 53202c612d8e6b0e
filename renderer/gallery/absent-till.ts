import type { Recording } from './recording'

/** A backup was restored while the foyer's till was off. */
export function withoutFoyer({ answers }: Recording): void {
  answers['backups.missing'].tills = [{ terminalId: 'T02', name: 'Foyer' }]
  answers['drawers.state'].asksPaperOf = ['Foyer (T02)']
}
