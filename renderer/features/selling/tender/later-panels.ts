import { loadedBeside } from '../../../ui/loaded-later'

export const SplitPanel = loadedBeside('SplitPanel', () => import('./split-panel'))
export const InvoicePanel = loadedBeside('InvoicePanel', () => import('./invoice-panel'))
export const ReservePanel = loadedBeside('ReservePanel', () => import('./reserve-panel'))
