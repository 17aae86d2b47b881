import type { InvestigationResponse } from '../../../contract/rest.gen.ts'
import { request } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

export const getInvestigation = (incidentId: string): Promise<InvestigationResponse> =>
  request(buildPath('api', 'incidents', incidentId, 'investigation'))

/** Joins the running investigation, if there is one. */
export const startInvestigation = (incidentId: string): Promise<InvestigationResponse> =>
  request(buildPath('api', 'incidents', incidentId, 'investigation'), { method: 'POST' })
