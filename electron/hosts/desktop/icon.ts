/// <reference types="electron-vite/node" />
import unpacked from '../../../resources/icons/png/128x128.png?asset&asarUnpack'

/** The path of the application's icon. It is outside the archive so that the system can read it. */
export const icon: string = unpacked
