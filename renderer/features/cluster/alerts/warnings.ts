import type { TerminalStatus } from '#shared/base/system-contract'
import { appText } from '../../../ui/text'
import { foundAt } from '../health/findings'

/** A problem that needs an admin but does not stop selling. */
export interface Warning {
  /** Identifies the warning, even when the figures in its text change. */
  about: string
  says: string
}

/** Warnings about the responding nodes, and about clocks that are or may be wrong. */
export const warningsOf = ({ nodes, clockDeviations }: TerminalStatus): Warning[] => [
  ...foundAt(nodes).map(({ is, names, says }) => ({ about: `${is} ${names}`, says })),
  ...clockDeviations.map(({ terminalId, aheadMs, isSure }) => ({
    about: `clock ${terminalId}`,
    says: isSure
      ? appText.clocks.wrong(terminalId, aheadMs)
      : `${appText.clocks.differ(terminalId, aheadMs)}.`,
  })),
]
