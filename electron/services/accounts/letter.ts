import { z } from 'zod'
import { codeMinutes, codePurpose } from '#shared/accounts/code'
import { catalogues } from '#shared/languages/all'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { type MailTemplate, mailKind } from '../mail'

/** Stores the code's key rather than the code itself, because customers can export their messages. */
export const codeMail = mailKind('code', z.looseObject({ purpose: codePurpose, hash: z.string() }))

export const passwordMail = mailKind('password-changed', z.looseObject({}))

export const passwordWriter: MailTemplate = passwordMail.writer(async (_, { language }) => {
  const { subject, says, why } = catalogues[language].guestText.passwordLetter
  return { subject, body: [says], why }
})

/** The email contains no text entered by a visitor. */
export const codeWriter = ({ connection }: Uses<'connection'>): MailTemplate =>
  codeMail.writer(async ({ purpose, hash }, { language, isPreview }) => {
    const kv = await connection.get(keyspace.mailCode.key(purpose, hash))
    const stored = kv && keyspace.mailCode.read(kv)
    if (!stored?.triesLeft) return undefined
    const code = isPreview ? '•••• ••••' : stored.mailedCode.replace(/^\d{4}/, '$& ')
    const text = catalogues[language].guestText.codeLetter
    return {
      subject: text.subject(code),
      body: [text.use[purpose], { code }, text.lasts(codeMinutes)],
      why: text.why,
    }
  })
