import { LogOut } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { CustomerProfile } from '#shared/audience/contract'
import { Choices, Heading, Key } from '../parts/controls'
import { Sheet } from '../parts/sheet'
import { readLists, useLists } from '../state/customer'
import { leave } from '../state/visit'
import { text } from '../words'
import { Unconfirmed } from './credentials'
import { Favourites, Notifications, Purchases } from './lists'
import { OwnData, Profile } from './profile'

const parts = ['purchases', 'favourites', 'notifications', 'profile', 'data'] as const

/** The account pages for a signed-in customer. */
export function AccountScreen({ customer }: { customer: CustomerProfile }) {
  const [part, setPart] = useState<(typeof parts)[number]>('purchases')
  const unread = useLists(state => state.messages.filter(message => !message.read).length)
  useEffect(() => void readLists(), [])
  const say = text.account
  return (
    <Sheet>
      <div className="flex items-start justify-between gap-3">
        <Heading className="text-left">{customer.name}</Heading>
        <Key icon={LogOut} className="shrink-0" onClick={leave}>
          {say.signOut}
        </Key>
      </div>
      {customer.isUnconfirmed && <Unconfirmed customer={customer} />}
      <Choices
        label={say.title}
        value={part}
        options={parts.map(part => [
          part,
          part === 'notifications' && unread > 0 ? `${say.parts[part]} (${unread})` : say.parts[part],
        ])}
        onValue={setPart}
        className="flex-wrap"
      />
      {part === 'purchases' && <Purchases />}
      {part === 'favourites' && <Favourites />}
      {part === 'notifications' && <Notifications />}
      {part === 'profile' && <Profile customer={customer} />}
      {part === 'data' && <OwnData />}
    </Sheet>
  )
}
