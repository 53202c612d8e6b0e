import { readableAddress } from '#shared/base/readable-address'
import type { UserSummary } from '#shared/users/contract'
import { useUser } from '../../../stores/session'
import { Tag } from '../../../ui/chip'
import { Table } from '../../../ui/table'
import { commonText } from '../../../ui/text'
import { adminText } from '../../../ui/text/later'

const text = adminText.users

interface UserTableProps {
  users: readonly UserSummary[]
  /** The username of the user being edited. */
  chosen: string | undefined
  onChoose(username: string): void
}

/** Lists all users with their role and whether they can sign in. Clicking a name opens that user's form. */
export function UserTable({ users, chosen, onChoose }: UserTableProps) {
  const me = useUser()
  return (
    <Table<UserSummary>
      caption={text.title}
      rows={users}
      rowKey={user => user.username}
      columns={[
        {
          id: 'name',
          title: text.name,
          cell: user => (
            <span className="flex items-center gap-2">
              <button
                type="button"
                aria-expanded={user.username === chosen}
                title={text.change(user.name)}
                onClick={() => onChoose(user.username)}
                className="text-left text-accent text-label underline-offset-2 hover:underline aria-expanded:underline"
              >
                <bdi>{user.name}</bdi>
              </button>
              {user.username === me?.username && <Tag tone="accent">{text.you}</Tag>}
            </span>
          ),
        },
        { id: 'role', title: text.role, cell: user => commonText.roles[user.role] },
        {
          id: 'state',
          title: text.state,
          cell: user => <Tag tone={user.state === 'active' ? 'ok' : 'neutral'}>{text[user.state]}</Tag>,
        },
        {
          id: 'username',
          title: text.username,
          cell: user => <bdi>{user.username}</bdi>,
          className: 'text-ink-soft',
        },
        {
          id: 'email',
          title: text.email,
          cell: user => readableAddress(user.email) ?? '–',
          className: 'text-ink-soft',
        },
      ]}
    />
  )
}
