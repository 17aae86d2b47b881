import { createMemoryHistory } from '@tanstack/react-router'
import { createAppRouter } from '../../src/app/routing/router.tsx'

const router = createAppRouter(createMemoryHistory())

/** The route that the app's router selects for a path. `pageId` is undefined for the not-found page. */
export function matchRoute(pathname: string) {
  const match = router.matchRoutes(pathname).at(-1)
  const { pageId } = (match?.staticData ?? {}) as { readonly pageId?: string }
  const params = Object.values(match?.params ?? {}).filter((value) => value !== undefined)
  return { pageId, pattern: match?.fullPath as string | undefined, params }
}
