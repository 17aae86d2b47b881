import { useQueryClient } from '@tanstack/react-query'

/** Returns a function that reloads every list that a saved or deleted runbook changes. */
export function useRefreshRunbooks(): () => Promise<void> {
  const client = useQueryClient()
  return async () => {
    await Promise.all(
      ['customRunbooks', 'runbooks', 'runbookDrafts'].map((key) =>
        client.invalidateQueries({ queryKey: [key] }),
      ),
    )
  }
}
