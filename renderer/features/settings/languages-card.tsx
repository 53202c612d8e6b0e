import { knownLanguage, languageNames, languages } from '#shared/base/language'
import { allEnglish, languageFor, ownNamesAtMost, type VenueLanguages } from '#shared/base/venue-languages'
import { refreshWelcome, useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { LanguageSelect } from '../../ui/language-select'
import { languagesText as text } from '../../ui/text'
import { TextArea } from '../../ui/text-area'
import { useAction } from '../../ui/use-action'
import { linesOf, readLines } from './own-names'
import { SettingsCard } from './parts/settings-card'
import { useDraft } from './parts/use-draft'

const draftOf = (stored: VenueLanguages) => ({
  ...stored,
  lines: Object.fromEntries(languages.map(language => [language, linesOf(stored.names, language)])),
})

/** Sets the languages of the venue's accounts and tickets, and the translations of its custom names. */
export function LanguagesCard() {
  const stored = useTerminal(state => state.welcome?.languages ?? allEnglish)
  const { draft, seen, isDirty, set, forget } = useDraft('languages', draftOf(stored))
  const read = languages.map(language => ({ language, ...readLines(draft.lines[language] ?? '', language) }))
  // Keep names in languages that only a later release supports.
  const names = [
    ...read.flatMap(language => language.names),
    ...seen.names.filter(name => !knownLanguage(name.language)),
  ]
  const save = useAction(async () => {
    const { lines: _, ...before } = seen
    await terminal.settings.setLanguages({
      seen: before,
      wanted: { books: draft.books, tickets: draft.tickets, names },
    })
    await refreshWelcome()
    forget()
  })
  const findProblems = () =>
    Object.fromEntries(
      read.flatMap(({ language, wrongLine }) => {
        if (wrongLine) return [[language, text.wrongLine(wrongLine)]]
        return names.length > ownNamesAtMost ? [[language, text.tooMany(ownNamesAtMost)]] : []
      }),
    )
  return (
    <SettingsCard title={text.title} state={save.state} onSave={save.run} {...{ isDirty, findProblems }}>
      {problems => (
        <>
          {(['books', 'tickets'] as const).map(use => (
            <LanguageSelect
              key={use}
              label={text[use]}
              value={languageFor(use, draft)}
              onValue={value => set({ [use]: value })}
            />
          ))}
          <p className="col-span-2 text-ink-soft text-meta">{text.hint}</p>
          {languages.map(language => (
            <TextArea
              key={language}
              name={language}
              label={text.names(languageNames[language])}
              hint={text.namesHint}
              rows={5}
              value={draft.lines[language] ?? ''}
              error={problems[language]}
              onValue={typed => set({ lines: { ...draft.lines, [language]: typed } })}
            />
          ))}
        </>
      )}
    </SettingsCard>
  )
}
