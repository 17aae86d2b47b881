import type { AccessScope, ScopePreview } from '../../contract/rest.gen.ts'
import { api } from '../api/request.ts'

export const previewScope = (scope: AccessScope): Promise<ScopePreview> =>
  api.post('/api/scopes/preview', { body: scope })
