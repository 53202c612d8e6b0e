import { dsvFormat } from 'd3-dsv'
import type { HallPlan, PlanSection } from '../../plan'
import { groupsOf } from '../draft'
import { columns, type PlanRecordFields } from './format'

/** A spreadsheet cell holds at most 32,767 characters. */
const cellLength = 30_000

/**
 * Formats rows of cells as CSV. The text starts with a byte order mark, because some spreadsheets otherwise guess the
 * wrong encoding. Uses semicolons if the decimal mark is a comma, as spreadsheets expect.
 */
export function csvText(lines: string[][], decimalMark: string): string {
  const { formatRow } = dsvFormat(decimalMark === ',' ? ';' : ',')
  return `\uFEFF${lines.map(line => `${formatRow(line)}\r\n`).join('')}`
}

/** Writes a plan in our own CSV format. The inverse of `readOwnCsv`. */
export function csvOf(plan: HallPlan, decimalMark: string): string {
  const cellsOf = (fields: PlanRecordFields) =>
    Object.values(columns).map(([field, { write }]) =>
      fields[field] === undefined ? '' : write(fields[field] as never, decimalMark),
    )
  const lines = [
    ['record', ...Object.keys(columns)],
    ...recordsOf(plan).map(one => [one.record, ...cellsOf(one)]),
  ]
  return csvText(lines, decimalMark)
}

function recordsOf({ zones, sections, standing, fixtures, picture }: HallPlan): PlanRecordFields[] {
  const zoneNames = referencesTo(zones, zone => zone.zoneId)
  const sectionNames = referencesTo(sections, section => section.areaId)
  const { dataUrl = '', ...frame } = picture ?? {}
  const pieces = dataUrl.match(new RegExp(`.{1,${cellLength}}`, 'gs')) ?? []
  return [
    ...zones.map(zone => ({ ...zone, record: 'zone', id: zone.zoneId })),
    ...sections.map(section => ({ ...section, record: 'section', id: section.areaId })),
    ...standing.map(area => ({ ...area, record: 'standing', id: area.areaId })),
    ...fixtures.map(({ label, ...one }) => ({ ...one, record: 'fixture', id: one.fixtureId, name: label })),
    ...sections.flatMap(section => rowRecords(section, sectionNames.get(section.areaId), zoneNames)),
    ...pieces.map(data => ({ ...frame, record: 'picture', data })),
  ]
}

/** Seats refer to a zone or section by name, or by id if the name is duplicated in a draft. */
function referencesTo<T extends { name: string }>(things: readonly T[], idOf: (thing: T) => string) {
  return new Map(
    groupsOf(things, ({ name }) => name).flatMap(same =>
      same.map(thing => [idOf(thing), same.length > 1 ? idOf(thing) : thing.name] as const),
    ),
  )
}

/** A row gets its own line only if its seats do not fully describe it. */
function rowRecords(
  { rows }: PlanSection,
  section: string | undefined,
  zoneNames: Map<string, string>,
): PlanRecordFields[] {
  const seen = new Set<string>()
  return rows.flatMap(({ label: row, isTable, seats }) => {
    const hasLine = isTable !== undefined || seats.length === 0 || seen.has(row)
    seen.add(row)
    return [
      ...(hasLine ? [{ record: 'row', section, row, isTable }] : []),
      ...seats.map(seat => ({
        ...seat,
        record: 'seat',
        section,
        row,
        id: seat.seatId,
        zone: zoneNames.get(seat.zone ?? ''),
      })),
    ]
  })
}
