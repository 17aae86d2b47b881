import { QueryClientProvider } from '@tanstack/react-query'
import { createRootRoute, createRoute, createRouter, Outlet, RouterProvider } from '@tanstack/react-router'
import { cleanup, render } from '@testing-library/react'
import { createContext, type ReactNode, use } from 'react'
import { afterEach } from 'vitest'
import { createQueryClient, queryClient } from '../../src/lib/api/queryClient.ts'
import { browserHistory } from '../../src/lib/routing/navigation.ts'

interface Options {
  /** The URL to start at. Default: the current one. */
  readonly path?: string
  /** The route pattern that supplies path parameters, such as `/c/$cluster`. */
  readonly route?: string
}

const ContentContext = createContext<ReactNode>(null)
const Content = () => use(ContentContext)

// Tests use the application's client, so invalidation from stores reaches the components.
queryClient.setDefaultOptions(createQueryClient({ retry: false }).getDefaultOptions())

afterEach(() => {
  cleanup()
  queryClient.clear()
})

function createTestRouter(route: string | undefined) {
  const root = createRootRoute({ component: route ? Outlet : Content })
  const paths = new Set([route ?? '/$', '/$'])
  const router = createRouter({
    routeTree: root.addChildren(
      [...paths].map((path) => createRoute({ getParentRoute: () => root, path, component: Content })),
    ),
    history: browserHistory,
    disableGlobalCatchBoundary: true,
  })
  // The router loads asynchronously. These routes have no loaders, so their matches can be set at once.
  router.stores.setMatches(router.matchRoutes(router.latestLocation))
  return router
}

/** Renders synchronously inside a router, with an empty query cache and no retries. */
export function renderWithProviders(ui: ReactNode, { path, route }: Options = {}) {
  queryClient.clear()
  if (path) {
    browserHistory.replace(path)
    browserHistory.flush()
  }
  const router = createTestRouter(route)
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <QueryClientProvider client={queryClient}>
      <ContentContext value={children}>
        <RouterProvider router={router} />
      </ContentContext>
    </QueryClientProvider>
  )
  return { ...render(ui, { wrapper }), router, queryClient }
}
