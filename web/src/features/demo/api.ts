import { useQuery } from '@tanstack/react-query'
import type { SceneView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

const REFETCH_INTERVAL_MS = 1_000

export const isUnfinished = ({ progress }: SceneView): boolean =>
  progress?.state === 'playing' || progress?.state === 'waiting'

/** The scenes with their progress, which is polled while one of them is unfinished. */
export const useScenes = (cluster: string, enabled: boolean) =>
  useQuery({
    queryKey: ['demo scenes', cluster],
    queryFn: async (): Promise<readonly SceneView[]> => (await api.get('/api/demo/scenes')).items,
    enabled,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.some(isUnfinished) ? REFETCH_INTERVAL_MS : false),
  })

export const startScene = (id: string): Promise<void> => api.post('/api/demo/scenes/{id}', { path: { id } })

export const resetScene = (id: string): Promise<void> => api.delete('/api/demo/scenes/{id}', { path: { id } })
