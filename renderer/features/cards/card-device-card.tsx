import { useEffect, useState } from 'react'
import { newId } from '#shared/base/ids'
import { type CardDeviceKind, isIntegrated } from '#shared/cards/card-device'
import {
  type CardTerminalSettings,
  cardTerminalSettings,
  type ReaderSettings,
} from '#shared/cards/card-terminal'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { CardTerminalDay } from '../../ui/card-terminal-day'
import { CheckBox } from '../../ui/check-box'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { cardTerminalText, settingsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { AddressFields, addressFrom, addressProblems } from '../settings/parts/address-fields'
import { SettingsCard } from '../settings/parts/settings-card'
import { offersTestDevices } from '../settings/parts/test-devices'
import { useDraft } from '../settings/parts/use-draft'
import { CardTerminalTrial } from './card-terminal-trial'
import { ReaderFields } from './reader-fields'

const text = { ...settingsText.cardDevice, ...cardTerminalText.settings }
const kinds = (['manual', 'reader', 'driven', 'simulated'] as const).map(value => ({
  value,
  label: text.kinds[value],
}))
const usual = { host: '', port: 20_007, password: '000000', printsAtTill: true }

interface SavedDevice {
  terminal?: CardTerminalSettings | undefined
  reader?: ReaderSettings | undefined
}

function draftOf(kind: CardDeviceKind, { terminal, reader }: SavedDevice) {
  const { host, port, password } = terminal ?? usual
  const { printsAtTill } = terminal ?? reader ?? usual
  return {
    kind,
    host,
    port: String(port),
    password,
    printsAtTill,
    readerId: reader?.readerId ?? '',
    code: '',
  }
}
type CardDeviceDraft = ReturnType<typeof draftOf>

const terminalFrom = ({ password, printsAtTill, ...address }: CardDeviceDraft) => ({
  protocol: 'zvt' as const,
  ...addressFrom(address),
  password: password.trim(),
  printsAtTill,
})

function problemsOf(draft: CardDeviceDraft): FormProblems {
  if (draft.kind === 'reader' && !draft.readerId && !draft.code.trim())
    return { code: cardTerminalText.reader.noCode }
  if (draft.kind !== 'driven') return {}
  const { success } = cardTerminalSettings.shape.password.safeParse(terminalFrom(draft).password)
  return { ...addressProblems(draft), ...(!success && { password: text.badPassword }) }
}

/** Selects this till's card device, and configures an integrated card terminal. */
export function CardDeviceCard() {
  const now = useTerminal(state => state.welcome?.cardDevice ?? 'manual')
  const [saved, setSaved] = useState<SavedDevice>({})
  const { draft, isDirty, set, forget } = useDraft('card-device', draftOf(now, saved))
  const load = useAction(async () => setSaved(await terminal.cardTerminal.settings({})))
  useEffect(() => {
    if (isIntegrated(now)) void load.run()
  }, [now, load.run])
  const save = useAction(async () => {
    const operationId = newId()
    if (draft.kind === 'driven') {
      await terminal.cardTerminal.set({ operationId, terminal: terminalFrom(draft) })
      setSaved({ terminal: terminalFrom(draft) })
    } else if (draft.kind === 'reader') {
      const { readerId, code, printsAtTill } = draft
      const reader = readerId ? { readerId } : { code }
      setSaved({ reader: await terminal.cardTerminal.setReader({ operationId, reader, printsAtTill }) })
    } else await terminal.settings.setCardDevice({ operationId, kind: draft.kind })
    forget()
  })
  const offered = kinds.filter(({ value }) => value !== 'simulated' || value === now || offersTestDevices())
  const isValid = Object.keys(problemsOf(draft)).length === 0
  return (
    <SettingsCard
      title={text.title}
      ofTill
      isDirty={isDirty}
      state={save.state.status === 'idle' && load.state.status === 'failed' ? load.state : save.state}
      findProblems={() => problemsOf(draft)}
      onSave={save.run}
    >
      {problems => (
        <>
          <Select label={text.kind} value={draft.kind} options={offered} onValue={kind => set({ kind })} />
          <p className="self-end text-ink-soft text-meta">{text.hints[draft.kind]}</p>
          {draft.kind === 'reader' && (
            <>
              <ReaderFields {...{ draft, set }} saved={saved.reader} error={problems.code} />
              <PrintsAtTill {...{ draft, set }} />
            </>
          )}
          {draft.kind === 'driven' && (
            <>
              <TerminalFields {...{ draft, problems, set }} />
              <CardTerminalTrial
                key={JSON.stringify(draft)}
                settings={isValid ? terminalFrom(draft) : undefined}
              />
              {!isDirty && <CardTerminalDay />}
            </>
          )}
        </>
      )}
    </SettingsCard>
  )
}

function TerminalFields(props: {
  draft: CardDeviceDraft
  problems: FormProblems
  set(part: Partial<CardDeviceDraft>): void
}) {
  const { draft, problems, set } = props
  return (
    <>
      <AddressFields hint={text.hostHint} {...props} />
      <TextField
        label={text.password}
        name="password"
        inputMode="numeric"
        value={draft.password}
        onValue={password => set({ password })}
        error={problems.password}
        hint={text.passwordHint}
      />
      <PrintsAtTill {...props} />
    </>
  )
}

function PrintsAtTill({ draft, set }: { draft: CardDeviceDraft; set(part: Partial<CardDeviceDraft>): void }) {
  return (
    <div className="self-center">
      <CheckBox
        label={text.printsAtTill}
        checked={draft.printsAtTill}
        onChecked={printsAtTill => set({ printsAtTill })}
      />
    </div>
  )
}
