import { useHealthStore } from '../clusters/healthStore.ts'

/** The number of open incidents in a cluster, or in all clusters when `cluster` is empty. */
export const useIncidentCount = (cluster: string): number =>
  useHealthStore(({ all }) =>
    Object.entries(all)
      .filter(([key]) => cluster === '' || key === cluster)
      .reduce((total, [, health]) => total + health.state.incidentCount, 0),
  )

export const useHasCriticalIncident = (cluster: string): boolean =>
  useHealthStore(({ all }) =>
    Object.entries(all).some(
      ([key, { problems }]) =>
        (cluster === '' || key === cluster) &&
        problems.some(({ level, incidentId }) => level === 'critical' && incidentId !== null),
    ),
  )
