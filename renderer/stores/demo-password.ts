import { useUser } from './session'
import { useTerminal } from './terminal'

/** The password that the signed-in user began with, if this is a demo and they are one of its people. */
export function useDemoPassword(): string | undefined {
  const username = useUser()?.username
  return useTerminal(({ welcome }) => welcome?.demoUsers.find(user => user.username === username)?.password)
}
