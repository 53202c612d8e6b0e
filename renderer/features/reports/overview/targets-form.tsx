import { Popover } from '@base-ui/react/popover'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { type Targets, targetKey } from '#shared/reports/targets'
import { terminal } from '../../../transport'
import { Button, IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { floatingLook } from '../../../ui/floating-look'
import { MoneyField } from '../../../ui/money-field'
import { format } from '../../../ui/text'
import { overviewText } from '../../../ui/text/later'
import { useForm } from '../../../ui/use-form'
import { typedSum } from '../rules/typed-sum'

const text = overviewText.target

interface TargetsProps {
  targets: Targets
  currency: string
  /** The form initially shows the year that contains this day. */
  day: string
  onChanged(): void
}

/** Opens the form for the venue's monthly targets. */
export function TargetsButton(props: TargetsProps) {
  const [isOpen, setOpen] = useState(false)
  const close = () => {
    setOpen(false)
    props.onChanged()
  }
  return (
    // A stray click must not discard twelve typed amounts.
    <Popover.Root
      open={isOpen}
      onOpenChange={(open, { reason }) => reason !== 'outside-press' && setOpen(open)}
    >
      <Popover.Trigger className="h-6 shrink-0 text-accent hover:underline print:hidden">
        {text.set}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} className="z-20">
          <Popover.Popup aria-label={text.set} className={classes(floatingLook, 'w-140 p-4')}>
            <TargetsForm {...props} onChanged={close} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

function TargetsForm({ targets, currency, day, onChanged }: TargetsProps) {
  const [seen] = useState(targets)
  const [year, setYear] = useState(Number(day.slice(0, 4)))
  const amountsIn = (draft: Record<string, string>) =>
    Object.entries(draft).map(
      ([key, typed]) => [key, typed.trim() ? typedSum(typed, currency) : null] as const,
    )
  const unread = (draft: Record<string, string>) =>
    amountsIn(draft).filter(([, minor]) => minor === undefined)
  const form = useForm({
    blank: (): Record<string, string> => ({}),
    problemsOf: draft => Object.fromEntries(unread(draft).map(([key]) => [key, text.noAmount])),
    async send(draft) {
      const wanted = Object.fromEntries(amountsIn(draft).map(([key, minor]) => [key, minor ?? null]))
      await terminal.reports.setTargets({ seen, wanted })
      onChanged()
    },
  })
  // A month with invalid input stays visible.
  const isStuck = unread(form.draft).length > 0
  return (
    <form noValidate onSubmit={form.submit} className="grid gap-3">
      <header className="flex items-center gap-1">
        <h2 className="grow text-panel">{text.title(year)}</h2>
        <IconButton label={text.earlier} disabled={isStuck} onClick={() => setYear(year - 1)}>
          <ChevronLeft size={16} aria-hidden />
        </IconButton>
        <IconButton label={text.later} disabled={isStuck} onClick={() => setYear(year + 1)}>
          <ChevronRight size={16} aria-hidden />
        </IconButton>
      </header>
      <div className="grid grid-cols-4 gap-2">
        {Array.from({ length: 12 }, (_, month) => new Date(Date.UTC(year, month)).toISOString()).map(
          first => {
            const key = targetKey(currency, first)
            const stored = seen[key]
            return (
              <MoneyField
                key={key}
                {...form.field(key)}
                label={format.date(first, 'UTC', { month: 'long' })}
                currency={currency}
                value={form.draft[key] ?? (stored == null ? '' : format.amountText(stored, currency))}
              />
            )
          },
        )}
      </div>
      <FailureCallout state={form.action.state} />
      <footer className="flex items-center justify-between gap-3">
        <p className="text-ink-faint text-meta">{text.about}</p>
        <Button type="submit" kind="primary" keys="Enter" busy={form.action.busy}>
          {text.save}
        </Button>
      </footer>
    </form>
  )
}
