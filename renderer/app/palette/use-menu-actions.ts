import { useLocation } from 'wouter'
import { languageNames, languages } from '#shared/base/language'
import { useUser } from '../../stores/session'
import { closeOverlay } from '../../ui/overlay'
import { appText, languagesText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { chooseLanguage } from '../language'
import { leave, useMenuEntries } from '../menu-entries'
import { chooseTheme } from '../theme'
import { afterClosing, type PaletteEntry } from './entry'

const { menu } = appText
const also = laterText.otherWordsText

/** The user menu's actions. */
export function useMenuActions(): PaletteEntry[] {
  const user = useUser()
  const [, navigate] = useLocation()
  return [
    ...useMenuEntries().map(({ place, label, keys, choose }) => ({
      id: `menu-${place}`,
      title: label,
      keys,
      run() {
        // Close immediately, so that the next key presses reach the dialog opened by the action.
        closeOverlay()
        if (user) choose(user, navigate)
      },
    })),
    ...(['light', 'dark', 'system'] as const).map(id => ({
      id,
      title: `${menu.theme}: ${menu.themes[id]}`,
      also: also.theme,
      run: afterClosing(() => chooseTheme(id)),
    })),
    ...languages.map(id => ({
      id,
      title: `${languagesText.own}: ${languageNames[id]}`,
      run: afterClosing(() => chooseLanguage(id)),
    })),
    {
      id: 'sign-out',
      title: menu.signOut,
      also: also.signOut,
      needsWholeWord: true,
      run: afterClosing(leave),
    },
  ]
}
