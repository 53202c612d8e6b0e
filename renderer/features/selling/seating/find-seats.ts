/** The seat search makes up a tenth of the counter's code, so it is loaded after the first paint but before any key needs it. */
export const finder = () => import('./finder')
