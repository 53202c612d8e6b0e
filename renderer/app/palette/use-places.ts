import { useRoute } from 'wouter'
import { mayCall, type RequiredRole } from '#shared/users/roles'
import { addressOf, inOrder, type Screen, settingsPath } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { askForField } from '../../features/settings/parts/asked-field'
import { useUser } from '../../stores/session'
import { chosenTonight, decodedPart, tonightPath } from '../../ui/paths'
import { paletteText } from '../../ui/text'
import { laterText as words } from '../../ui/text/later'
import { labelAsked, namedCard } from './closest'
import type { PaletteEntry } from './entry'

interface PaletteDestination extends Pick<PaletteEntry, 'title'> {
  path: string
  also?: keyof typeof words.otherWordsText
  needs?: RequiredRole
  /** The page that the entry appears on, within its screen. */
  on?: string
  prepare?(): void
}

/** Every declared action, page and setting that this user is allowed to open. */
export function usePlaces(screens: readonly Screen[], typed: string, open: (path: string) => void) {
  const role = useUser()?.role
  const entryOf = ({ title, path, also, needs, on, prepare }: PaletteDestination): PaletteEntry[] => {
    const screen = screens.find(screen => `${path}/`.startsWith(`${screen.path}/`))
    if (!screen || (needs && !mayCall(needs, role))) return []
    const run = () => {
      prepare?.()
      open(path)
    }
    const detail = on ? `${screen.name} → ${on}` : screen.name
    return [
      {
        id: encodeURIComponent(path + title),
        title,
        detail,
        also: also && words.otherWordsText[also],
        run,
      },
    ]
  }
  const pages = inOrder(
    useDeclared('pages').flatMap(page => (page.entry ? { ...page.entry, path: addressOf(page) } : [])),
  )
  const [, shown] = useRoute<{ eventId: string }>('/tonight/:eventId/*?')
  const eventId = shown ? decodedPart(shown.eventId) : chosenTonight
  const topics = inOrder(useDeclared('evening')).map(topic => ({
    ...topic,
    path: tonightPath(eventId, topic.path),
  }))
  return {
    actions: useDeclared('actions').flatMap(action => entryOf({ ...action, title: action.name(words) })),
    pages: [...pages, ...topics].flatMap(page =>
      entryOf({ ...page, title: paletteText.openScreen(page.name(words)) }),
    ),
    settings: inOrder(useDeclared('settings'))
      .filter(card => card.isOffered?.() ?? true)
      .flatMap(card => {
        const own = card.words(words)
        const also = [words.otherWordsText[card.also], card.ownName?.()].filter(Boolean).join(', ')
        const ofFields = card.fieldWords?.(words) ?? {}
        const path = settingsPath(card.page)
        const on = words.settingsText.pages[card.page].title
        return entryOf({ ...card, title: own.title, path, on }).map(entry => ({
          ...entry,
          ...namedCard(own, also, ofFields),
          run() {
            askForField(card.also, labelAsked(typed, own, also, ofFields))
            entry.run()
          },
        }))
      }),
  }
}
