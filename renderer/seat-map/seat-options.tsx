import { memo } from 'react'
import { angleOf, type SeatPlan, type SeatPlanRow } from '../seat-plan/plan'
import { classes } from '../ui/classes'
import { type Camera, toScreen } from './camera'
import { type SeatWords, spoken } from './seat-words'

/** The DOM id of a seat's option element. */
export const seatOptionId = (index: number) => `seat-${index}`

export interface SeatOptionsProps {
  plan: SeatPlan
  camera: Camera
  row: SeatPlanRow
  /** The seat with the keyboard cursor; undefined while the focus is elsewhere. */
  cursor: number | undefined
  describe: (index: number) => SeatWords
  /** For maps with seat selection, returns whether a seat is selected and whether it is disabled. */
  standing?: (index: number) => { isTaken: boolean; isOff: boolean }
}

/** The seats of one row as accessible options, each positioned over its seat on the canvas. */
export function SeatOptions({ plan, camera, row, cursor, describe, standing }: SeatOptionsProps) {
  const width = plan.pitch * camera.scale
  return Array.from({ length: row.count }, (_, place) => {
    const index = row.first + place
    const { x, y } = toScreen(camera, plan.x[index] ?? 0, plan.y[index] ?? 0)
    return (
      <SeatOption
        key={index}
        index={index}
        name={spoken(describe(index))}
        {...standing?.(index)}
        isCursor={index === cursor}
        width={width}
        transform={`translate(${x - width / 2}px, ${y - width / 2}px) rotate(${angleOf(plan, index)}rad)`}
      />
    )
  })
}

interface SeatOptionProps {
  index: number
  name: string
  isTaken?: boolean | undefined
  isOff?: boolean | undefined
  isCursor: boolean
  width: number
  transform: string
}

/** Memoized: the inventory changes many times a second, but a single seat rarely does. */
const SeatOption = memo(function SeatOption(props: SeatOptionProps) {
  const { index, name, isTaken, isOff, isCursor, width, transform } = props
  return (
    <div
      id={seatOptionId(index)}
      role="option"
      tabIndex={-1}
      aria-label={name}
      aria-selected={isTaken}
      aria-disabled={isOff}
      className={classes(
        'absolute rounded-key',
        isCursor && 'outline-2 outline-accent-fill outline-offset-1',
      )}
      style={{ width, height: width, transform }}
    />
  )
})
