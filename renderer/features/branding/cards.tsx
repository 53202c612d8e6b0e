import { type BrandingTexts, brandingTexts, legalPage } from '#shared/branding/branding'
import { typedBrandingTexts } from '#shared/branding/contract'
import { terminal } from '../../transport'
import { TextField } from '../../ui/field'
import { count } from '../../ui/text'
import { brandingText as text } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useAction } from '../../ui/use-action'
import type { FormProblems } from '../../ui/use-form'
import { SettingsCard } from '../settings/parts/settings-card'
import { useDraft } from '../settings/parts/use-draft'
import { PictureCard } from './picture-card'
import { useBranding } from './use-branding'

type FieldName = keyof BrandingTexts

const groups = { contact: ['phone', 'email', 'website', 'hours'], legal: legalPage.options } as const
const rows: Partial<Record<FieldName, number>> = { hours: 2, terms: 8, privacy: 8 }

export function BrandingCards() {
  const { answer, run } = useBranding()
  const now = answer && brandingTexts.parse(answer)
  return (
    <div className="grid gap-3">
      <PictureCard />
      {now && <TextsCard group="contact" now={now} onSaved={run} />}
      {now && <TextsCard group="legal" now={now} onSaved={run} />}
    </div>
  )
}

function TextsCard(props: { group: keyof typeof groups; now: BrandingTexts; onSaved(): Promise<void> }) {
  const { group, now, onSaved } = props
  const names: readonly FieldName[] = groups[group]
  const typed = Object.fromEntries(names.map(name => [name, now[name] ?? '']))
  const { draft, seen, isDirty, set, forget } = useDraft<BrandingTexts>(`branding ${group}`, typed)
  const save = useAction(async () => {
    await terminal.branding.setTexts({ seen: tidied(seen), wanted: tidied(draft) })
    await onSaved()
    forget()
  })
  const field = (name: FieldName, problems: FormProblems) => ({
    name,
    label: text.settings[name],
    value: draft[name] ?? '',
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
    ...(group === 'legal' && { hint: text.legalHint }),
  })
  return (
    <SettingsCard
      title={text.settings[group]}
      isDirty={isDirty}
      state={save.state}
      findProblems={() => problemsOf(tidied(draft))}
      onSave={() => save.run()}
    >
      {problems =>
        names.map(name => (
          <div key={name} className={group === 'legal' ? 'col-span-2' : ''}>
            {rows[name] ? (
              <TextArea {...field(name, problems)} rows={rows[name]} />
            ) : (
              <TextField {...field(name, problems)} spellCheck={false} />
            )}
          </div>
        ))
      }
    </SettingsCard>
  )
}

/** Leaves out the empty fields, and completes a website that was typed without `https://`. */
function tidied(typed: BrandingTexts): BrandingTexts {
  const filled = Object.entries(typed).flatMap(([name, value]) =>
    value?.trim() ? [[name, value.trim()]] : [],
  )
  const texts: BrandingTexts = Object.fromEntries(filled)
  const { website } = texts
  return website && !website.includes('://') ? { ...texts, website: `https://${website}` } : texts
}

function problemsOf(texts: BrandingTexts): FormProblems {
  const issues = typedBrandingTexts.safeParse(texts).error?.issues ?? []
  return Object.fromEntries(
    issues.map(issue => {
      const [name] = issue.path
      if (issue.code === 'too_big') return [name, text.tooLong(count(Number(issue.maximum)))]
      return [name, name === 'email' ? text.wrongEmail : text.wrongWebsite]
    }),
  )
}
