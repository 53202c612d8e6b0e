import { EventEmitter } from 'node:events'
import { ipcMain, nativeTheme } from 'electron'
import { z } from 'zod'
import { knownLanguage } from '#shared/base/language'
import { catalogues, systemLanguage } from '#shared/languages/all'
import { isFromOurPage } from './page-origin'

const choice = z.object({ language: z.string(), theme: z.enum(['light', 'dark', 'system']) })

let language = systemLanguage

/** The text for menus and dialogs in the page's language. Until a page reports its language, the computer's is used. */
export const desktopText = () => catalogues[language].desktopText

export const usersChoice = new EventEmitter<{ language: [] }>()

/** Makes menus and dialogs use the language and theme that a page last reported. */
export function followUsersChoice(): void {
  ipcMain.on('ticketcd:shows-as', (event, said) => {
    const { data } = choice.safeParse(said)
    if (!data || !isFromOurPage(event)) return
    nativeTheme.themeSource = data.theme
    const named = knownLanguage(data.language)
    if (!named || named === language) return
    language = named
    usersChoice.emit('language')
  })
}
