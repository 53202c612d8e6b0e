import { useTerminal } from '../../../stores/terminal'
import { classes } from '../../../ui/classes'
import { ComputerLanguage } from '../../../ui/language-select'
import { loadedBeside } from '../../../ui/loaded-later'
import { SignInForm } from './sign-in-form'
import { Tonight } from './tonight'

const DemoUsers = loadedBeside('DemoUsers', () => import('./demo-users'))

/** Shows tonight's events and the sign-in form. In the demo, it also shows the three demo user cards. */
export function SignInScreen() {
  const welcome = useTerminal(state => state.welcome)
  if (!welcome) return null
  const isDemo = welcome.demoUsers.length > 0
  return (
    <div className="grid min-h-0 grow place-items-center">
      <main
        className={classes(
          // On a large screen, show the content as a centred sheet, so that it does not sit in the corner of an empty
          // page.
          'relative grid h-full w-full overflow-hidden',
          'min-[1400px]:max-w-300 min-[1400px]:rounded-card min-[1400px]:shadow-floating',
          isDemo
            ? 'grid-cols-[minmax(0,1fr)_--spacing(90)] narrow:grid-cols-[minmax(0,1fr)_--spacing(76)] min-[1400px]:max-h-180'
            : 'grid-cols-[minmax(0,1fr)_--spacing(110)] min-[1400px]:max-h-130',
        )}
      >
        <Tonight welcome={welcome}>{isDemo && <DemoUsers users={welcome.demoUsers} />}</Tonight>
        <SignInForm terminalId={welcome.terminalId} />
        <ComputerLanguage />
      </main>
    </div>
  )
}
