/* Kept apart from the other examples, because the specs import those without a bundler. */

import logo from '../../../resources/demo/pictures/logo.svg?raw'
import poster from '../../../resources/demo/pictures/salt-road.svg?raw'
import { exampleBranding } from './examples'

export const examplePicture = ({ hash }: { hash: string }) => ({
  url: `data:image/svg+xml,${encodeURIComponent(hash === exampleBranding.logo ? logo : poster)}`,
})
