import { randomUUID } from 'node:crypto'
import { type MemberToBe, restoreArguments } from '../../cluster/etcd/backup/restore-members'

/** A placeholder: the node's real data folder is not known here. */
const dataDir = '/var/lib/etcd-restored'

/**
 * The shell commands that restore a backup by hand, one for each node's machine.
 * @param skip how many revisions to skip, so that no till mistakes the restored cluster for the old one
 */
export function restoreCommands(
  name: string,
  members: readonly MemberToBe[],
  skip: number,
): { node: string; command: string }[] {
  const token = randomUUID()
  return members.map(member => {
    const told = restoreArguments(name, member, { dataDir, members, token, skip })
    return { node: member.name, command: ['etcdutl', ...told].map(quoted).join(' ') }
  })
}

const quoted = (word: string) => (/^[\w./:=,@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)
