import type { InvestigationResponse } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

export const getInvestigation = (incidentId: string): Promise<InvestigationResponse> =>
  api.get('/api/incidents/{id}/investigation', { path: { id: incidentId } })

/** Joins the running investigation, if there is one. */
export const startInvestigation = (incidentId: string): Promise<InvestigationResponse> =>
  api.post('/api/incidents/{id}/investigation', { path: { id: incidentId } })
