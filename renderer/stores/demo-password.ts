import { useUser } from './session'
import { useTerminal } from './terminal'

/** The signed-in user's initial password, if this is a demo and they are one of the demo users. */
export function useDemoPassword(): string | undefined {
  const username = useUser()?.username
  return useTerminal(({ welcome }) => welcome?.demoUsers.find(user => user.username === username)?.password)
}
