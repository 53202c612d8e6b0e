import { Printer } from 'lucide-react'
import { useState } from 'react'
import { newId } from '#shared/base/ids'
import type { PrinterView } from '#shared/paper/contract'
import { usePaper } from '../../stores/paper'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { CheckBox } from '../../ui/check-box'
import { Tag } from '../../ui/chip'
import { Select } from '../../ui/select'
import { settingsText, systemPrinterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'
import { adviceOn, portOf, testOutcome } from './printer-trouble'
import { draftOf, type PrinterDraft, printersFrom, problemsOf, rollKindOf } from './printers/draft'
import { RollFields } from './printers/roll-fields'
import { SystemFields } from './printers/system-fields'

const text = settingsText.printer
const kinds = ['none', 'queue', 'network', 'device', 'system'] as const

/** The automatic actions that the configured printers support. */
function switchesOf(draft: PrinterDraft) {
  if (draft.kind === 'none') return []
  if (rollKindOf(draft)) return ['printsTickets', 'printsReceipt', 'opensDrawer'] as const
  return draft.receiptsOn === 'none'
    ? (['printsTickets'] as const)
    : (['printsTickets', 'printsReceipt'] as const)
}

/** Says which printer has a problem and how to fix it. A problem with no queue name refers to the roll printer. */
function troubleOf(now: PrinterView) {
  const { state, name, system, settings } = now
  const port = name ? undefined : portOf(now)
  if (port && state === 'off')
    return { title: port, advice: `${systemPrinterText.noPort} ${systemPrinterText.on[system].findPort}` }
  const advice = state !== 'needs-desktop' && adviceOn(state, name)
  const host = settings?.address.kind === 'network' ? settings.address.host : undefined
  return advice ? { title: name ?? port ?? host ?? '', advice } : undefined
}

/** Configures this till's printers and what they print automatically after a sale. */
export function PrinterCard({ isAboveTestTicket = false }) {
  const paper = usePaper()
  const now = paper.known ? paper.printer : undefined
  const { draft, isDirty, set, forget } = useDraft('printer', draftOf(now?.settings, now?.systemPrinter))
  const [tested, setTested] = useState(false)
  const save = useAction(async (wanted: PrinterDraft) => {
    await terminal.paper.setPrinter({ operationId: newId(), ...printersFrom(wanted) })
    setTested(false)
    forget()
  })
  const test = useAction(async () => {
    await terminal.paper.testPage({})
    setTested(true)
  })
  if (!now) return null
  const { system } = now
  const options = kinds.map(value => ({
    value,
    label: value === 'device' ? systemPrinterText.on[system].kind : text.kinds[value],
  }))
  const testText = now.systemPrinter && !isAboveTestTicket ? systemPrinterText : text
  const trouble = troubleOf(now)
  const outcome = tested && test.state.status === 'idle' && testOutcome(now.state)
  return (
    <SettingsCard
      title={text.title}
      ofTill
      isDirty={isDirty}
      state={save.state.status === 'failed' ? save.state : test.state}
      findProblems={() => problemsOf(draft, system)}
      onSave={() => save.run(draft)}
      aside={<Tag tone={now.state === 'ready' ? 'ok' : 'neutral'}>{text.states[now.state]}</Tag>}
      actions={
        now.state !== 'none' &&
        now.state !== 'needs-desktop' && (
          <>
            {outcome && (
              <span role="status" className="text-ink-soft">
                {outcome === 'sent' ? testText.tested : testText.notPrinted}
              </span>
            )}
            <Button
              icon={<Printer size={16} aria-hidden />}
              disabled={isDirty}
              busy={test.busy}
              onClick={() => void test.run()}
            >
              {testText.test}
            </Button>
          </>
        )
      }
    >
      {problems => (
        <>
          {trouble && (
            <div className="col-span-2">
              <Callout tone="warn" title={trouble.title}>
                {trouble.advice}
              </Callout>
            </div>
          )}
          <Select label={text.kind} value={draft.kind} options={options} onValue={kind => set({ kind })} />
          {draft.kind === 'system' && <SystemFields {...{ draft, problems, set, system }} />}
          <RollFields model={now.model} {...{ draft, problems, set, system }} />
          <div className="col-span-2 grid empty:hidden">
            {switchesOf(draft).map(name => (
              <CheckBox
                key={name}
                label={text[name]}
                checked={draft[name]}
                onChecked={checked => set({ [name]: checked })}
              />
            ))}
          </div>
        </>
      )}
    </SettingsCard>
  )
}
