import type { ReactNode, Ref } from 'react'
import type { AccountDraft } from './account'
import { TextField } from './field'
import { accountText } from './text/later'

export interface AccountFieldsProps {
  draft: AccountDraft
  problems: Partial<AccountDraft>
  onDraft(part: Partial<AccountDraft>): void
  /** Whether the user is creating their own account, in which case browser autofill is allowed. */
  isOwn: boolean
  nameRef?: Ref<HTMLInputElement>
  /** Extra fields, shown before the password. */
  children?: ReactNode
}

/** The name, username and password fields. Their names match the keys of `accountProblems`. */
export function AccountFields({ draft, problems, onDraft, isOwn, nameRef, children }: AccountFieldsProps) {
  const field = (name: keyof AccountDraft) => ({
    name,
    value: draft[name],
    error: problems[name],
    onValue: (value: string) => onDraft({ [name]: value }),
  })
  const text = isOwn ? accountText.own : accountText.another
  return (
    <>
      <TextField
        {...field('name')}
        label={text.name}
        autoComplete={isOwn ? 'name' : 'off'}
        autoFocus={isOwn}
        ref={nameRef}
        dir="auto"
      />
      <TextField
        {...field('username')}
        label={accountText.username}
        hint={text.usernameHint}
        autoComplete={isOwn ? 'username' : 'off'}
        autoCapitalize="none"
        spellCheck={false}
      />
      {children}
      <TextField
        {...field('password')}
        label={accountText.password}
        hint={text.passwordHint}
        type="password"
        autoComplete="new-password"
      />
    </>
  )
}
