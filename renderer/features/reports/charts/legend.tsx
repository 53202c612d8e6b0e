/** The names of the main series and of the comparison series. */
export interface ChartLegendProps {
  now: string
  before: string
  target?: string | undefined
}

export function Legend({ now, before, target }: ChartLegendProps) {
  return (
    <p className="flex min-w-0 items-center gap-1.5 text-ink-faint text-meta [print-color-adjust:exact]">
      <span aria-hidden className="size-2.5 shrink-0 rounded-[3px] bg-accent-fill" />
      <span className="truncate print:whitespace-normal">{now}</span>
      <span aria-hidden className="ml-1.5 size-2.5 shrink-0 rounded-[3px] bg-line-control" />
      <span className="truncate print:whitespace-normal">{before}</span>
      {target && (
        <>
          <span aria-hidden className="ml-1.5 size-2.5 shrink-0 rounded-[3px] bg-ok" />
          {target}
        </>
      )}
    </p>
  )
}
