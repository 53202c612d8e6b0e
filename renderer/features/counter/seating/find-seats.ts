/** Looking for seats is a tenth of the counter's code: it comes right after the first picture, before any key needs it. */
export const finder = () => import('./finder')
