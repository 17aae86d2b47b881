import { useSyncExternalStore } from 'react'

/** The breakpoint of the shell. The content of a page follows `useIsNarrowPage` instead. */
const PHONE_QUERY = '(max-width: 767px)'

function subscribe(onChange: () => void): () => void {
  const query = matchMedia(PHONE_QUERY)
  query.addEventListener('change', onChange)
  return () => query.removeEventListener('change', onChange)
}

export const useIsPhone = (): boolean =>
  useSyncExternalStore(subscribe, () => matchMedia(PHONE_QUERY).matches)
