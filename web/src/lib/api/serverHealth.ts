import type { HealthView } from '../../contract/rest.gen.ts'
import { api } from './request.ts'

export const getServerHealth = (): Promise<HealthView> => api.get('/api/health')
