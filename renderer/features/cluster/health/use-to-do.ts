import { useCluster } from '../../../stores/cluster'
import { useComputers } from '../../../stores/computers'
import { useDrawers } from '../../../stores/drawers'
import { useMissing } from '../../../stores/missing'
import { usePayments } from '../../../stores/payments'
import { useTerminal } from '../../../stores/terminal'
import { type ToDo, toDo } from './to-do'

/** What needs an admin's attention now. */
export const useToDo = (): ToDo[] =>
  toDo({
    health: useCluster(state => state.health),
    status: useTerminal(state => state.status),
    topology: useComputers(state => state.topology),
    missing: useMissing(),
    asksPaper: useDrawers(venue => venue?.asksPaperOf !== undefined),
    mailStop: useCluster(state => state.mailStop),
    payments: usePayments(useCluster(state => state.health !== undefined)),
  })
