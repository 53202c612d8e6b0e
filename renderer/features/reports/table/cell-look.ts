/** Cell padding. Reduced in small windows and in print, so that all columns fit. */
export const cellPadding =
  'px-2.5 first:pl-4 last:pr-4 narrow:px-1 narrow:first:pl-3 narrow:last:pr-3 print:px-1 print:first:pl-2 print:last:pr-2'
