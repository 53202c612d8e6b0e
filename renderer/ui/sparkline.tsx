interface SparklineProps {
  /** Each value is drawn in the middle of its share of the width. An undefined value leaves a gap. */
  values: readonly (number | undefined)[]
  /** The value at the top edge. By default, the highest value just fits. */
  top?: number
  className?: string
}

/** A line chart without axes. The caller shows the figures beside it. */
export function Sparkline({ values, top, className }: SparklineProps) {
  const highest = top ?? 1.1 * Math.max(Number.MIN_VALUE, ...values.map(value => value ?? 0))
  const path = values.map((value, index) => {
    if (value === undefined) return ''
    const point = `${index + 0.5},${(100 - (100 * value) / highest).toFixed(1)}`
    // A line of zero length draws a dot, so that a value between two gaps is visible.
    return values[index - 1] === undefined ? `M${point}h0` : `L${point}`
  })
  return (
    <svg
      aria-hidden
      viewBox={`0 0 ${values.length} 100`}
      preserveAspectRatio="none"
      overflow="visible"
      className={className}
    >
      <path
        d={path.join('')}
        vectorEffect="non-scaling-stroke"
        strokeWidth={1.5}
        strokeLinejoin="round"
        strokeLinecap="round"
        className="fill-none stroke-accent"
      />
    </svg>
  )
}
