import type { HealthView } from '../contract/rest.gen.ts'
import { request } from './request.ts'

export const getServerHealth = (): Promise<HealthView> => request('/api/health')
