import { newUser } from '#shared/users/session-contract'
import { problemsIn } from './problems-in'
import { accountText } from './text/later'
import { textProblem } from './text-problem'

/** The values being entered in an account form. */
export interface AccountDraft {
  name: string
  username: string
  password: string
}

const { shape } = newUser
const { problems: say } = accountText

/** The draft's problems, keyed by field name. A form uses the same names, so that `focusProblem` can find the fields. */
export function accountProblems({ name, username, password }: AccountDraft): Partial<AccountDraft> {
  return problemsIn({
    name: isBlank(name) ? say.nameMissing : textProblem(shape.name, name, say),
    username: isBlank(username) ? say.usernameMissing : textProblem(shape.username, username, say),
    password: passwordProblem(password),
  })
}

/** The problem with a new password, if any. Spaces count like any other character. */
export function passwordProblem(password: string): string | undefined {
  if (shape.password.safeParse(password).success) return undefined
  return password.length < (shape.password.minLength ?? 0) ? say.passwordShort : say.passwordLong
}

/** Whether `text` is invisible, meaning that it contains only spaces, formatting characters or control characters. */
const isBlank = (text: string) => /^[\s\p{Cf}\p{Cc}]*$/u.test(text)
