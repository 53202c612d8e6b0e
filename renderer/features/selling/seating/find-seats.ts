/** The seat search is a tenth of the counter's code. It loads after the first paint, before any key needs it. */
export const finder = () => import('./finder')
