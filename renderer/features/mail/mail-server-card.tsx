import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { readableAddress } from '#shared/base/readable-address'
import { type MailProblem, mailHost } from '#shared/mail/mail'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { CheckBox } from '../../ui/check-box'
import { Tag } from '../../ui/chip'
import { TextField } from '../../ui/field'
import { NumberField } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { mailText } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { useRead } from '../../ui/use-latest'
import { useCardsPage } from '../settings/parts/saved-together'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'
import {
  draftOf,
  needsPassword,
  presets,
  problemsOf,
  providerOf,
  providers,
  serverFrom,
  type TypedHost,
  withEncryption,
} from './mail-draft'

const text = mailText.server
const encryptions = mailHost.shape.encryption.options.map(value => ({
  value,
  label: text.encryptions[value],
}))

/** The venue's mail server settings, with an option to send a test message to the sender's own address. */
export function MailServerCard() {
  const load = useRead(() => terminal.mail.server({}), 'mail')
  const { server: saved = null, passwordAt } = load.answer ?? {}
  const terminalId = useTerminal(state => state.welcome?.terminalId ?? '')
  const [tested, setTested] = useState<Awaited<ReturnType<typeof terminal.mail.test>>>()
  const { draft, isDirty, set, forget } = useDraft('mail-server', draftOf(saved))
  const page = useCardsPage()
  const save = useAction(async (password: string | null | undefined) => {
    await terminal.mail.setServer({ operationId: newId(), server: serverFrom(draft), password })
    await load.run()
    setTested(undefined)
    forget()
    if (password === null) page.saved(text.forgotten)
  })
  const test = useAction(async (address: string) => {
    setTested(undefined)
    setTested(await terminal.mail.test({ address }))
  })
  const failed = [test, load].find(({ state }) => state.status === 'failed')
  const isPlain = [draft.smtp, draft.imap].some(({ host, encryption }) => host && encryption === 'none')
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={save.state.status === 'idle' && failed ? failed.state : save.state}
      findProblems={() => problemsOf(draft, saved)}
      onSave={() => save.run(draft.password || undefined)}
      savedAs={draft.password ? text.savedWithPassword : undefined}
      aside={!saved && <Tag>{text.none}</Tag>}
      actions={
        saved && (
          <>
            {passwordAt?.includes(terminalId) && (
              <Button kind="quiet" disabled={isDirty} onClick={() => void save.run(null)}>
                {text.forget}
              </Button>
            )}
            <Button disabled={isDirty} busy={test.busy} onClick={() => void test.run(saved.sender)}>
              {text.test}
            </Button>
          </>
        )
      }
    >
      {problems => (
        <>
          <Select
            label={text.provider}
            value={draft.provider}
            options={providers.map(value => ({ value, label: text.providers[value] }))}
            onValue={provider => set({ provider, ...presets[provider] })}
          />
          <NumberField
            label={text.perDay}
            name="perDay"
            value={draft.perDay}
            onValue={perDay => set({ perDay })}
            error={problems.perDay}
            hint={text.perDayHint}
          />
          <p className="col-span-2 select-text rounded-control bg-sunken px-3 py-2 text-ink-soft">
            {text.needs[providerOf(draft.smtp.host) ?? draft.provider]}
          </p>
          <HostFields kind="smtp" typed={draft.smtp} problems={problems} set={smtp => set({ smtp })} />
          <TextField
            label={text.user}
            name="user"
            value={draft.user}
            onValue={user => set({ user })}
            error={problems.user}
            hint={text.userHint}
            spellCheck={false}
          />
          <TextField
            label={text.password}
            name="password"
            type="password"
            autoComplete="new-password"
            value={draft.password}
            onValue={password => set({ password })}
            error={problems.password}
            hint={saved?.user && !needsPassword(draft, saved) ? whereKept(passwordAt) : undefined}
          />
          <TextField
            label={text.sender}
            name="sender"
            inputMode="email"
            value={draft.sender}
            onValue={sender => set({ sender })}
            error={problems.sender}
            spellCheck={false}
          />
          <div className="pt-5">
            <CheckBox
              label={text.ownCertificate}
              checked={draft.hasCertificate}
              onChecked={hasCertificate => set({ hasCertificate })}
            />
          </div>
          {draft.hasCertificate && (
            <div className="col-span-2">
              <TextArea
                label={text.certificate}
                name="certificate"
                value={draft.certificate}
                onValue={certificate => set({ certificate })}
                error={problems.certificate}
              />
            </div>
          )}
          <HostFields kind="imap" typed={draft.imap} problems={problems} set={imap => set({ imap })} />
          {isPlain && <p className="col-span-2 text-meta text-warn">{text.unencrypted}</p>}
          {saved && tested && !isDirty && (
            <div className="col-span-2 grid gap-2">
              <Verdict
                problem={tested.sending}
                good={text.tested(readableAddress(saved.sender))}
                bad={text.notSent}
              />
              {saved.mailbox && (
                <Verdict problem={tested.mailbox} good={text.mailboxRead} bad={text.mailboxFailed} />
              )}
            </div>
          )}
        </>
      )}
    </SettingsCard>
  )
}

function whereKept(tills: readonly string[] | undefined): string {
  if (!tills) return text.passwordKept
  return tills.length > 0 ? text.passwordAt(tills) : text.passwordNowhere
}

const labels = {
  smtp: { host: text.host, hint: text.hostHint, port: text.port, encryption: text.encryption },
  imap: {
    host: text.mailbox,
    hint: text.mailboxHint,
    port: text.mailboxPort,
    encryption: text.mailboxEncryption,
  },
}

function HostFields(props: {
  kind: 'smtp' | 'imap'
  typed: TypedHost
  problems: FormProblems
  set(typed: TypedHost): void
}) {
  const { kind, typed, problems, set } = props
  return (
    <>
      <TextField
        label={labels[kind].host}
        name={`${kind}Host`}
        value={typed.host}
        onValue={host => set({ ...typed, host })}
        error={problems[`${kind}Host`]}
        hint={labels[kind].hint}
        spellCheck={false}
      />
      <div className="grid grid-cols-2 gap-3">
        <Select
          label={labels[kind].encryption}
          value={typed.encryption}
          options={encryptions}
          onValue={encryption => set(withEncryption(kind, typed, encryption))}
        />
        <NumberField
          label={labels[kind].port}
          name={`${kind}Port`}
          value={typed.port}
          onValue={port => set({ ...typed, port })}
          error={problems[`${kind}Port`]}
        />
      </div>
    </>
  )
}

function Verdict({ problem, good, bad }: { problem: MailProblem | undefined; good: string; bad: string }) {
  if (!problem) return <Callout tone="ok" title={good} />
  return (
    <Callout tone="danger" title={bad}>
      <p>{mailText.causes[problem.cause]}</p>
      {problem.answer && (
        <p className="select-text text-meta [overflow-wrap:anywhere]">{mailText.answer(problem.answer)}</p>
      )}
    </Callout>
  )
}
