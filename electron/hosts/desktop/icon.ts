/// <reference types="electron-vite/node" />
import unpacked from '../../../resources/icons/png/128x128.png?asset&asarUnpack'

/** The path of the application's icon. The system reads it, so it lies outside the archive. */
export const icon: string = unpacked
