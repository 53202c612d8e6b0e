import { Printer } from 'lucide-react'
import type { ReactNode } from 'react'
import { useTerminal, useTimeZone } from '../../../stores/terminal'
import { dayAndYear } from '../../../ui/dates'
import { KeyedButton } from '../../../ui/keyed-button'
import { customersText } from '../../../ui/text/later'

/** A document for the customer that looks the same on screen and in print. */
export function Sheet({ title, at, children }: { title: string; at: string; children: ReactNode }) {
  const venue = useTerminal(state => state.welcome?.venueName)
  const timeZone = useTimeZone()
  return (
    <article className="wrap-anywhere grid max-w-190 select-text grid-cols-1 gap-4 rounded-card border border-line bg-surface p-6 print:block print:space-y-4 print:border-0 print:p-0">
      <header>
        <p className="text-ink-soft">{[venue, dayAndYear(at, timeZone)].filter(Boolean).join(' · ')}</p>
        <h2 className="text-title">{title}</h2>
      </header>
      {children}
    </article>
  )
}

/** A heading followed by its lines. Renders nothing if there are no lines. */
export function Lines({ title, lines }: { title: string; lines: readonly (string | false | undefined)[] }) {
  const shown = [...new Set(lines.filter(line => typeof line === 'string'))]
  if (shown.length === 0) return null
  return (
    <section aria-label={title}>
      <h3 className="break-after-avoid text-panel">{title}</h3>
      <ul className="mt-1 list-disc space-y-0.5 pl-5">
        {shown.map(line => (
          <li key={line} className="whitespace-pre-line">
            {line}
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Isolates right-to-left text so that it does not reorder the surrounding sentence. */
export const isolated = (text: string) => `\u2068${text}\u2069`

export function PrintButton() {
  return (
    <KeyedButton keys="Alt+P" icon={<Printer size={16} aria-hidden />} onPress={() => window.print()}>
      {customersText.print}
    </KeyedButton>
  )
}
