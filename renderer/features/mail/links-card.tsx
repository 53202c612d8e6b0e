import { publicAddress } from '#shared/mail/mail'
import { terminal } from '../../transport'
import { TextField } from '../../ui/field'
import { mailText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'

const text = mailText.links

/** The base URL that emails use to link to the kiosk. */
export function LinksCard() {
  const load = useRead(() => terminal.mail.server({}), 'mail')
  const { draft, isDirty, set, forget } = useDraft('mail-links', { url: load.answer?.publicAddress ?? '' })
  const url = draft.url.trim() || null
  const save = useAction(async () => {
    await terminal.mail.setPublicAddress({ url })
    await load.run()
    forget()
  })
  return (
    <SettingsCard
      title={text.title}
      isDirty={isDirty}
      state={load.state.status === 'failed' ? load.state : save.state}
      findProblems={() => (url && !publicAddress.safeParse(url).success ? { url: text.wrong } : {})}
      onSave={save.run}
    >
      {problems => (
        <div className="col-span-2">
          <TextField
            label={text.address}
            name="url"
            inputMode="url"
            value={draft.url}
            onValue={typed => set({ url: typed })}
            error={problems.url}
            hint={text.hint}
            spellCheck={false}
          />
        </div>
      )}
    </SettingsCard>
  )
}
