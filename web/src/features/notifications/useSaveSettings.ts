import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { NotificationSettings } from '../../contract/rest.gen.ts'
import { updateNotificationSettings } from './api.ts'

export function useSaveSettings() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (settings: NotificationSettings) => updateNotificationSettings(settings),
    onSuccess: () => client.invalidateQueries({ queryKey: ['notifications'] }),
  })
}
