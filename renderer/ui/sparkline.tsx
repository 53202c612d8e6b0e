export interface SparklineProps {
  /** Evenly spaced from left to right. An undefined value leaves a gap. */
  values: readonly (number | undefined)[]
  /** The warning threshold, drawn as a dashed line. */
  limit?: number | undefined
  className?: string
}

const width = 100
const height = 28
/** With fewer values, the line begins further to the right instead of being stretched. */
const valuesAcross = 60

/** A small line chart of the latest values. The caller shows the figures beside it. */
export function Sparkline({ values, limit, className }: SparklineProps) {
  const known = values.filter(value => value !== undefined)
  const highest = Math.max(...known, 0)
  const isOver = limit !== undefined && (known.at(-1) ?? 0) > limit
  // A limit far above all values would flatten the curve.
  const showsLimit = limit !== undefined && highest > limit / 4
  const top = Math.max(highest, showsLimit ? limit : 0, Number.MIN_VALUE) * 1.1
  const across = Math.max(values.length, valuesAcross) - 1
  const x = (index: number) => width - ((values.length - 1 - index) / across) * width
  const y = (value: number) => height - 1 - (value / top) * (height - 2)
  const path = values
    .map((value, index) => {
      if (value === undefined) return ''
      const isFirst = values[index - 1] === undefined
      return `${isFirst ? 'M' : 'L'}${x(index).toFixed(1)},${y(value).toFixed(1)}`
    })
    .join('')
  return (
    <svg aria-hidden viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" className={className}>
      {showsLimit && known.length > 1 && (
        <line
          {...{ x1: 0, x2: width, y1: y(limit), y2: y(limit) }}
          strokeDasharray="3 3"
          vectorEffect="non-scaling-stroke"
          className="stroke-danger"
        />
      )}
      <path
        d={path}
        vectorEffect="non-scaling-stroke"
        strokeWidth={1.5}
        strokeLinejoin="round"
        className={isOver ? 'fill-none stroke-warn-fill' : 'fill-none stroke-accent-fill'}
      />
    </svg>
  )
}
