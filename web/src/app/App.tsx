import { QueryClientProvider } from '@tanstack/react-query'
import { type AnyRouter, RouterProvider } from '@tanstack/react-router'
import { useEffect } from 'react'
import { ErrorBoundary } from '../components/status/ErrorBoundary.tsx'
import { queryClient } from '../lib/api/queryClient.ts'
import { Backdrop } from './Backdrop.tsx'

export function App({ router }: { readonly router: AnyRouter }) {
  // The router follows the history only after it has mounted, so it misses Back and Forward during startup.
  useEffect(() => {
    if (router.state.location.href !== router.history.location.href) {
      void router.load()
    }
  }, [router])
  return (
    <ErrorBoundary name="The dashboard">
      <Backdrop />
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </ErrorBoundary>
  )
}
