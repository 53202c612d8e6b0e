import { randomInt } from 'node:crypto'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, type User } from '../../data/keyspace'
import { editUser } from '../../services/users/edit-user'
import { hashPassword } from '../../services/users/passwords'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure, type Invocation } from './command'
import { commandActor, commandAuditLog } from './trail'

/** `cli new-password [USERNAME]`: lets the owner of a data folder regain access when no admin can sign in. */
export const newPasswordCommand: CliCommand = {
  usage: '[USERNAME]',
  help: `Resets an admin's password and prints the new one. Use it when no admin can sign in. You can omit USERNAME if there is
only one admin; if there are several, their usernames are listed. It works whether or not the application is running.
The admin is signed out at every till, and the audit trail records the computer on which the command was run.

With --json the last line is {"username","name","password"}.`,
  options: {},

  async run(invocation) {
    const { flags, io } = invocation
    const asked = usernameOf(invocation)
    const password = drawPassword()
    const { username, name } = await withCluster(invocation, async connection => {
      const admin = chosen(await adminsOf(connection), asked)
      return setPassword(connection, admin.username, password)
    })
    if (flags.json) io.out(JSON.stringify({ username, name, password }))
    else {
      io.out(`${name} can now sign in as "${username}" with this password: ${password}`)
      io.out('After signing in, change it in the user menu.')
    }
    return 0
  },
}

function usernameOf({ positionals }: Invocation): string | undefined {
  const [username, ...more] = positionals
  if (more.length > 0) throw new CommandFailure('new-password takes at most one username.', 2)
  return username
}

/** Returns the admins who can sign in. */
async function adminsOf(connection: Connection): Promise<User[]> {
  const admins: User[] = []
  for await (const { kvs } of connection.pages(keyspace.user.prefix()))
    for (const { value } of kvs) {
      const user = keyspace.user.decode(value)
      if (user.ok && user.value.role === 'admin' && user.value.state === 'active') admins.push(user.value)
    }
  return admins
}

function chosen(admins: readonly User[], asked: string | undefined): User {
  const [only, ...others] = admins
  if (!only) throw new CommandFailure('This venue has no admin yet. Start the application to set it up.')
  const admin = asked === undefined ? others.length === 0 && only : admins.find(one => one.username === asked)
  if (admin) return admin
  const names = admins.map(({ username, name }) => `  ${username}  (${name})`).join('\n')
  const problem = asked === undefined ? 'There is more than one admin' : `"${asked}" is not an admin`
  throw new CommandFailure(`${problem}. Add one of these usernames to the command:\n${names}`, 2)
}

async function setPassword(connection: Connection, username: string, password: string): Promise<User> {
  const auditLog = commandAuditLog(connection)
  const passwordHash = await hashPassword(password)
  return editUser(
    { connection, auditLog },
    {
      username,
      by: commandActor(),
      change: user => ({
        value: { ...user, passwordHash },
        action: 'password-given',
        detail: {},
      }),
    },
  )
}

/** Leaves out characters that look alike, because people read the password on one screen and type it at another. */
const letters = 'abcdefghjkmnpqrstuvwxyz23456789'

/** Four groups of four characters: strong enough, and easy to read out. */
function drawPassword(): string {
  const group = () => Array.from({ length: 4 }, () => letters[randomInt(letters.length)]).join('')
  return [group(), group(), group(), group()].join('-')
}
