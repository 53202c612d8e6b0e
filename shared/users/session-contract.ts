import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { language } from '../base/language'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { pin } from './pin'
import { role } from './roles'

/** An existing password, which can be shorter than the current minimum length. */
export const presentPassword = z.string().min(1).max(200)
export const newPassword = z.string().min(8).max(200)

/** A new user who can sign in. The page generates `operationId`; resending it retries the same step. */
export const newUser = z.strictObject({
  operationId: id,
  username: nameId,
  name: z.string().min(1).max(120),
  password: newPassword,
})

export const sessionUser = z.looseObject({
  username: z.string(),
  name: z.string(),
  role,
  language: z.string().optional(),
  /** The promoter whose events this customer is allowed to see. */
  presenter: z.string().optional(),
})
export type SessionUser = z.infer<typeof sessionUser>

/** `token` lets a page resume its session after losing its connection. It lasts until sign-out or until this process exits. */
const session = z.looseObject({ token: z.string(), user: sessionUser })

/** Why a session ended: the user was disabled or deleted, their password changed, or they signed out in another window. */
export const sessionEnd = z.enum(['disabled', 'password-changed', 'signed-out'])
export type SessionEnd = z.infer<typeof sessionEnd>

/** A session's state: the user's current record, or why the session ended. */
export const status = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('open'), user: sessionUser }),
  z.looseObject({ is: z.literal('over'), why: sessionEnd }),
])
export type SessionStatus = z.infer<typeof status>

/** Signing in and out at a terminal. */
export const sessionContract = {
  signIn: writes('anyone')
    .input(z.strictObject({ username: nameId, password: presentPassword }))
    .output(session)
    .errors(refusing('SIGN_IN_FAILED', 'SIGN_IN_PAUSED', 'ACCOUNT_DISABLED')),
  /** Switches the window to another cashier, using their PIN. Higher roles need their password. */
  takeOver: writes('cashier')
    .input(z.strictObject({ username: nameId, pin }))
    .output(session)
    .errors(
      refusing('PIN_WRONG', 'PIN_LOCKED', 'PIN_NOT_SET', 'NOT_FOUND', 'EDITED_MEANWHILE', 'SIGN_IN_FAILED'),
    ),
  resume: reads('anyone')
    .input(z.strictObject({ token: z.string().max(200) }))
    .output(session),
  signOut: reads('signed-in').output(z.looseObject({})),
  /** The state of this page's session. Anyone can call this, because the final update is sent after the user is signed out. */
  standing: reads('anyone').output(eventIterator(status)),
  /** Changes the user's own password, and ends all their other sessions. */
  changePassword: writes('signed-in')
    .input(z.strictObject({ operationId: id, present: presentPassword, password: newPassword }))
    .output(z.looseObject({}))
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'EDITED_MEANWHILE')),
  /** Sets the user's own display language on every till. */
  setLanguage: writes('signed-in')
    .input(z.strictObject({ language }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),

  /** Creates the first admin of an empty cluster. With `needsShifts`, cash can only be taken during a shift. */
  setUp: writes('anyone')
    .input(newUser.extend({ needsShifts: z.boolean().optional() }))
    .output(session)
    .errors(refusing('ALREADY_SET_UP')),
  /** Fills an empty cluster with the demo venue and one user per role. */
  setUpDemo: writes('anyone')
    .output(z.looseObject({ users: z.number() }))
    .errors(refusing('ALREADY_SET_UP')),
}
