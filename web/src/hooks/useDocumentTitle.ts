import { useEffect } from 'react'

const BRAND = 'Jarvis'

/** Sets the title of the browser tab. Pass the most specific part first. */
export function useDocumentTitle(...parts: readonly (string | null | undefined)[]): void {
  const title = [...parts.filter(Boolean), BRAND].join(' · ')
  useEffect(() => {
    document.title = title
    return () => {
      document.title = BRAND
    }
  }, [title])
}
