import { sizeOf } from '#shared/halls/edits/arrange'
import {
  type BoundingBox,
  boxAround,
  cornerAt,
  cornersOf,
  middleOf,
  type Point,
  plus,
  pointsOf,
  usualStep,
} from '#shared/halls/edits/geometry'
import { withNewZone } from '#shared/halls/edits/marks'
import {
  blockAt,
  inLineWithRow,
  inLineWithRows,
  type NewSeatLayout,
  seatNear,
  tableAt,
  withSeatBeside,
  withSeating,
} from '#shared/halls/edits/new-seats'
import {
  type LineSegment,
  lineThrough,
  nextDoorLabel,
  withAisle,
  withNewFixture,
  withObstacle,
  withStandingArea,
} from '#shared/halls/edits/new-shapes'
import { nothing, type PlanEditResult } from '#shared/halls/edits/selection'
import type { Numbering } from '#shared/halls/numbering'
import { outlineOver } from '#shared/halls/obstacles'
import type { HallPlan, PlanSection } from '#shared/halls/plan'
import { planText } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'

export const toolKeys = {
  rows: 'R',
  seat: 'S',
  table: 'T',
  standing: 'N',
  aisle: 'A',
  door: 'D',
  stage: 'B',
  pillar: 'Shift+P',
  desk: 'Shift+D',
  caption: 'Shift+T',
} as const
export type EditorTool = keyof typeof toolKeys

/** These tools share one toolbar button. */
export const objectTools: readonly EditorTool[] = ['pillar', 'desk', 'caption']

/** A tool positioned on the plan at `at`. If it was dragged there, `from` is where the drag started. */
export interface Placing {
  tool: EditorTool
  at: Point
  from?: Point
  /** The tool was positioned by keyboard, so the map must scroll it into view. */
  isByKey?: boolean
}

/** Special section choices. They cannot clash with an `areaId`, because ids contain no colons. */
export const nearestSection = ':nearest'
export const newSection = ':new'

export interface ToolOptions {
  rows: number
  seats: number
  curve: number
  section: string
  numbering: Numbering
  skipsIAndO: boolean
  tableSeats: number
  isRound: boolean
  capacity: number
}

export const usualOptions: ToolOptions = {
  rows: 5,
  seats: 16,
  curve: 0,
  section: nearestSection,
  numbering: { scheme: 'consecutive' },
  skipsIAndO: false,
  tableSeats: 6,
  isRound: true,
  capacity: 100,
}

/** The limits for a single use of a tool. */
export const drawnAtMost = { rows: 100, seats: 500, tableSeats: 40 }

export const letteringOf = ({ skipsIAndO }: ToolOptions) => ({ without: skipsIAndO ? ['I', 'O'] : [] })

/** A tool's preview, and the edit that applies it. */
export interface Sketch {
  rows: readonly (readonly Point[])[]
  outline: readonly Point[]
  draw(): PlanEditResult
}

export function sketchOf(plan: HallPlan, placing: Placing, options: ToolOptions): Sketch {
  const { tool, at, from } = placing
  const { name } = editorText.tools[tool]
  const dragged = from && boxAround([from, at])
  const shape = (
    width: number,
    height: number,
    draw: (points: [number, number][]) => PlanEditResult,
  ): Sketch => {
    const half = { x: width / 2, y: height / 2 }
    const outline = pointsOf(cornersOf(dragged ?? boxAround([plus(at, half, -1), plus(at, half)])))
    return { rows: [], outline, draw: () => draw(outline.map(cornerAt)) }
  }
  switch (tool) {
    case 'rows': {
      const rows = dragged ? rowsIn(dragged, options) : blockAt(at, options)
      return seated(plan, placing.isByKey ? rows : inLineWithRows(plan, rows), options)
    }
    case 'table':
      return seated(plan, tableAt(at, { seats: options.tableSeats, isRound: options.isRound }), options)
    case 'seat':
      return singleSeat(plan, at, options)
    case 'aisle':
      return aisle(plan, at, from)
    case 'standing':
      return shape(10, 5, points =>
        withStandingArea(plan, { name: editorText.usual.standing, capacity: options.capacity, points }),
      )
    case 'stage':
      return shape(14, 4, points => withNewFixture(plan, { kind: 'stage', label: planText.stage, points }))
    case 'pillar': {
      const points = outlineOver(tool, from ? [from, at] : [seatNear(plan, [at], 0.8)?.seat ?? at])
      return { rows: [], outline: pointsOf(points), draw: () => withObstacle(plan, name, points) }
    }
    case 'desk':
      return shape(4.1, 1.2, points => withObstacle(plan, name, points))
    case 'caption':
      return shape(4, 1, points =>
        withNewFixture(plan, {
          kind: 'other',
          label: name,
          points: [cornerAt(middleOf(boxAround(pointsOf(points))))],
        }),
      )
    case 'door':
      return shape(4, 1.4, points =>
        withNewFixture(plan, { kind: 'door', label: nextDoorLabel(plan, editorText.marks.door), points }),
      )
  }
}

/** As many rows and seats as fit into `box`. */
function rowsIn(box: BoundingBox, { curve }: ToolOptions): NewSeatLayout {
  const { width, height } = sizeOf(box)
  const rows = Math.min(drawnAtMost.rows, Math.floor(height / usualStep.row) + 1)
  const seats = Math.min(drawnAtMost.seats, Math.floor(width / usualStep.seat) + 1)
  const middle = middleOf({
    ...box,
    right: box.left + (seats - 1) * usualStep.seat,
    bottom: box.top + (rows - 1) * usualStep.row,
  })
  return blockAt(middle, { rows, seats, curve })
}

/** New seats join a section that has a seat within this distance, in seat widths. Tables are spaced further apart. */
const joinsWithin = { rows: 3, table: 6 }

function seated(plan: HallPlan, seating: NewSeatLayout, options: ToolOptions): Sketch {
  const { rows, table } = seating
  function draw(): PlanEditResult {
    const rim = rows.flatMap((row, n) =>
      n === 0 || n === rows.length - 1 ? row : row.slice(0, 1).concat(row.slice(-1)),
    )
    const near = seatNear(plan, rim, table ? joinsWithin.table : joinsWithin.rows)
    const nearby = table ? withTables(plan, near?.section) : near?.row.isTable ? undefined : near?.section
    const chosen = plan.sections.find(({ areaId }) => areaId === options.section)
    const section = options.section === newSection ? undefined : (chosen ?? nearby)
    const zoned = plan.zones.length > 0 ? plan : withNewZone(plan, nothing, editorText.usual.zone)
    return withSeating(zoned, seating, {
      section: section ?? usualName(plan, seating),
      zone: near?.seat.zone ?? zoned.zones[0]?.zoneId,
      numbering: table ? usualOptions.numbering : options.numbering,
      ...letteringOf(options),
    })
  }
  return { rows, outline: table ?? [], draw }
}

/** The section for a new table: `near` if it has tables, otherwise the last section that has any. */
const withTables = ({ sections }: HallPlan, near: PlanSection | undefined) =>
  [...sections, near].findLast(section => section?.rows.some(row => row.isTable))

function usualName(plan: HallPlan, { table }: NewSeatLayout): string {
  if (table) return editorText.usual.tables
  return plan.sections.length === 0 ? editorText.usual.firstSection : editorText.usual.section
}

function singleSeat(plan: HallPlan, at: Point, options: ToolOptions): Sketch {
  const inRow = inLineWithRow(plan, at)
  if (!inRow) return seated(plan, { rows: [[at]] }, { ...options, section: nearestSection })
  return { rows: [[inRow.at]], outline: [], draw: () => withSeatBeside(plan, inRow.beside, inRow.at) }
}

/** A dragged aisle snaps to vertical or horizontal if it is off by less than this fraction of its length. */
const straightens = 0.12

function aisle(plan: HallPlan, at: Point, from: Point | undefined): Sketch {
  const line = from ? straightened(from, at) : lineAt(plan, at)
  return { rows: [], outline: line, draw: () => withAisle(plan, line) }
}

function straightened(from: Point, to: Point): LineSegment {
  const [across, down] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)]
  return [
    from,
    { x: across < down * straightens ? from.x : to.x, y: down < across * straightens ? from.y : to.y },
  ]
}

function lineAt(plan: HallPlan, at: Point): LineSegment {
  const near = seatNear(plan, [at], 1.5)
  return near && !near.row.isTable
    ? lineThrough(near, at)
    : [plus(at, { x: 0, y: -3 }), plus(at, { x: 0, y: 3 })]
}
