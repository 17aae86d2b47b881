import {
  type AnyRoute,
  createRootRoute,
  createRoute,
  createRouter,
  type RouterHistory,
} from '@tanstack/react-router'
import { browserHistory } from '../../lib/routing/navigation.ts'
import { BareLayout, RootLayout, ShellLayout } from './layouts.tsx'
import { DefaultClusterRedirect, PageNotFound, PageRoute } from './PageRoute.tsx'
import { type PageDefinition, pages, preloadPage } from './pages.ts'

// The router's default treats values as JSON, which would turn `?q=100` into a number and quote it in the URL.
const parseSearch = (search: string): Record<string, string> =>
  Object.fromEntries(new URLSearchParams(search))

function stringifySearch(search: Record<string, unknown>): string {
  const entries = Object.entries(search).filter(([, value]) => value != null)
  const query = new URLSearchParams(entries.map(([key, value]) => [key, String(value)])).toString()
  return query === '' ? '' : `?${query}`
}

function createPageRoutes(parent: AnyRoute, layout: NonNullable<PageDefinition['layout']>) {
  return pages
    .filter((page) => (page.layout ?? 'shell') === layout)
    .flatMap((page) =>
      page.paths.map((path) =>
        createRoute({
          getParentRoute: () => parent,
          path,
          staticData: { pageId: page.id },
          // Not awaited: the navigation completes at once, and the page shows a skeleton until its code arrives.
          loader: () => void preloadPage(page),
          component: () => <PageRoute page={page} />,
        }),
      ),
    )
}

function createRouteTree() {
  const root = createRootRoute({ component: RootLayout })
  const shell = createRoute({ getParentRoute: () => root, id: 'shell', component: ShellLayout })
  const bare = createRoute({ getParentRoute: () => root, id: 'bare', component: BareLayout })
  return root.addChildren([
    shell.addChildren([
      createRoute({ getParentRoute: () => shell, path: '/', component: DefaultClusterRedirect }),
      ...createPageRoutes(shell, 'shell'),
      createRoute({ getParentRoute: () => shell, path: '$', component: PageNotFound }),
    ]),
    bare.addChildren(createPageRoutes(bare, 'bare')),
    ...createPageRoutes(root, 'public'),
  ])
}

export function createAppRouter(history: RouterHistory = browserHistory) {
  return createRouter({
    routeTree: createRouteTree(),
    history,
    parseSearch,
    stringifySearch,
    defaultPreload: 'intent',
    // A new page starts at the top, and Back returns to the previous position.
    scrollRestoration: true,
    // Reached for a malformed path, which matches no route at all.
    defaultNotFoundComponent: PageNotFound,
    // Errors go to the app's own error boundaries.
    disableGlobalCatchBoundary: true,
  })
}
