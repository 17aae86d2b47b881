import type { AccountRole } from '../../features/auth/store.ts'
import { type ScopedPage, scopedPath } from '../../lib/routing/paths.ts'
import type { Searchable } from '../../lib/searchable.ts'

/** A page that the navigation, the command palette and the keyboard shortcuts can open by name. */
export interface Destination extends Searchable {
  /** A path, or a page that exists per cluster. */
  readonly target: ScopedPage | `/${string}`
  /** Additional search terms for the command palette. */
  readonly keywords: string
  /** The key that opens the page after `g`. */
  readonly key?: string
  readonly role?: AccountRole
  /** Which users with a scope the search suggests the page to. Default: all. */
  readonly scope?: 'none' | 'wholeClusters'
  /** The integration without which the search does not suggest the page. */
  readonly requires?: 'home' | 'cameras' | 'ha' | 'apps'
}

export const destinations = {
  overview: {
    title: 'Overview',
    target: 'overview',
    key: 'o',
    keywords: 'dashboard health summary',
    examples: ['open the dashboard', 'go to the start page'],
  },
  guests: {
    title: 'Guests',
    target: 'guests',
    key: 'g',
    keywords: 'vms virtual machines containers lxc',
    examples: ['open the guest table', 'go to the page with all VMs and containers'],
  },
  apps: {
    title: 'Apps',
    target: 'apps',
    keywords: 'docker podman compose applications',
    requires: 'apps',
    examples: ['open the apps page', 'go to the page with the Docker containers'],
  },
  nodes: {
    title: 'Nodes',
    target: 'nodes',
    key: 'n',
    keywords: 'hosts servers',
    examples: ['open the nodes page', 'go to the host list'],
  },
  storage: {
    title: 'Storage',
    target: 'storage',
    key: 's',
    keywords: 'disks pools volumes iso templates',
    examples: ['open the storage page', 'go to the datastores'],
  },
  capacity: {
    title: 'Capacity',
    target: 'capacity',
    keywords: 'planning forecast failover rightsizing',
    scope: 'wholeClusters',
    examples: ['open capacity planning', 'go to the forecast page'],
  },
  ha: {
    title: 'HA and replication',
    target: 'ha',
    keywords: 'high availability failover quorum replica pvesr',
    scope: 'wholeClusters',
    requires: 'ha',
    examples: ['open the HA page', 'go to the replication page'],
  },
  power: {
    title: 'Power',
    target: 'power',
    keywords: 'ups outage blackout battery shutdown order plan wake',
    scope: 'none',
    examples: ['open the power page', 'go to the power plan', 'change the order in which guests shut down'],
  },
  backups: {
    title: 'Backups',
    target: 'backups',
    key: 'b',
    keywords: 'restore vzdump pbs coverage',
    examples: ['open the backups page', 'go to backup coverage'],
  },
  updates: {
    title: 'Updates',
    target: 'updates',
    key: 'u',
    keywords: 'packages upgrade apt security patches maintenance rolling',
    examples: ['open the updates page', 'go to package updates', 'open the rolling updates page'],
  },
  problems: {
    title: 'Problems',
    target: 'problems',
    key: 'i',
    keywords: 'alerts incidents findings recommendations health checks',
    examples: ['open the problems page', 'go to the health check recommendations'],
  },
  activity: {
    title: 'Activity',
    target: 'activity',
    key: 'e',
    keywords: 'events feed log history',
    examples: ['open the activity feed', 'go to the event log page'],
  },
  tasks: {
    title: 'Tasks',
    target: 'tasks',
    key: 't',
    keywords: 'jobs logs activity',
    examples: ['open the tasks page', 'go to the task list'],
  },
  automation: {
    title: 'Automation',
    target: 'automation',
    keywords: 'schedules cron runbooks fixes remediation self healing dry run',
    examples: ['open the automation page', 'go to the schedules'],
  },
  report: {
    title: 'Weekly report',
    target: '/report',
    keywords: 'availability uptime summary print',
    scope: 'none',
    examples: ['open the weekly report page', 'print the report'],
  },
  lab: {
    title: 'Lab record',
    target: '/lab',
    keywords: 'documentation inventory wiki markdown purpose notes export',
    examples: ['open the lab record page', 'download the documentation of my lab'],
  },
  audit: {
    title: 'Audit log',
    target: '/audit',
    role: 'admin',
    keywords: 'activity record verify',
    scope: 'none',
    examples: ['open the audit log', 'who approved that action', 'who did what in Jarvis'],
  },
  chat: {
    title: 'Assistant',
    target: '/chat',
    key: 'c',
    keywords: 'chat ask jarvis conversations',
    examples: ['open the chat page', 'find an earlier conversation'],
  },
  spending: {
    title: 'Spending',
    target: '/spend',
    role: 'operator',
    keywords: 'costs budget tokens models',
    scope: 'none',
    examples: ['open the AI spending page', 'go to the model costs'],
  },
  home: {
    title: 'Home',
    target: '/home',
    keywords: 'smart home assistant thermostat heating door lock presence',
    scope: 'none',
    requires: 'home',
    examples: ['open the smart home page', 'go to the home controls'],
  },
  cameras: {
    title: 'Cameras',
    target: '/cameras',
    key: 'v',
    keywords: 'frigate video door visitors nvr live',
    scope: 'none',
    requires: 'cameras',
    examples: ['open the cameras page', 'go to the camera grid'],
  },
  cameraEvents: {
    title: 'Cameras: Events',
    target: '/cameras/seen',
    keywords: 'frigate detections',
    scope: 'none',
    requires: 'cameras',
    examples: ['open the camera events page', 'watch the recorded clips'],
  },
  cameraFaces: {
    title: 'Cameras: Faces',
    target: '/cameras/faces',
    keywords: 'frigate people visitors',
    scope: 'none',
    requires: 'cameras',
    examples: ['open the faces page', 'name a face for recognition'],
  },
  settings: {
    title: 'Settings',
    target: '/settings',
    keywords: 'preferences options configuration',
    examples: ['open the settings', 'configure Jarvis'],
  },
  tools: {
    title: 'Tools',
    target: '/tools',
    key: 'x',
    keywords: 'actions catalog api tiers developer',
    examples: ['open the tool catalog', 'browse all tools'],
  },
  wall: {
    title: 'Wall display',
    target: '/wall',
    key: 'w',
    keywords: 'kiosk tv fullscreen monitor',
    examples: ['open the wall display', 'kiosk mode for a TV'],
  },
  manual: {
    title: 'Manual',
    target: '/manual',
    keywords: 'help documentation docs guide',
    examples: ['open the manual', 'where is the documentation'],
  },
} as const satisfies Record<string, Destination>

export const allDestinations: readonly Destination[] = Object.values(destinations)

export const isScoped = (target: Destination['target']): target is ScopedPage => !target.startsWith('/')

export function getDestinationPath({ target }: Destination, scope: string): string {
  return isScoped(target) ? scopedPath(scope, target) : target
}
