import { EventEmitter } from 'node:events'
import { ipcMain, nativeTheme } from 'electron'
import { z } from 'zod'
import { knownLanguage } from '#shared/base/language'
import { inSystemLanguage, translatorInto } from '#shared/languages/all'
import { isFromOurPage } from './page-origin'

const choice = z.object({ language: z.string(), theme: z.enum(['light', 'dark', 'system']) })

let translate = inSystemLanguage

/** Translates the words of a menu or a dialog into the screen's language; before a page has named one, into the computer's. */
export const inUsersLanguage = (english: string): string => translate(english)

export const usersChoice = new EventEmitter<{ language: [] }>()

/** Gives menus and dialogs the language and the theme that a page has named last. */
export function followUsersChoice(): void {
  let shown: string | undefined
  ipcMain.on('ticketcd:shows-as', (event, said) => {
    const { data } = choice.safeParse(said)
    if (!data || !isFromOurPage(event)) return
    nativeTheme.themeSource = data.theme
    const language = knownLanguage(data.language)
    if (!language || language === shown) return
    shown = language
    translate = translatorInto(language)
    usersChoice.emit('language')
  })
}
