/** The pages of Proxmox's own web UI that advice names by their menu path, and the ID of each page's tab. */
export const DATACENTER_PAGES: Readonly<Record<string, string>> = {
  'Datacenter → ACME': 'acme',
  'Datacenter → Firewall → Options': 'firewall-options',
  'Datacenter → HA → Affinity Rules': 'ha-rules',
  'Datacenter → HA': 'ha',
  'Datacenter → Metric Server': 'metricservers',
  'Datacenter → Notifications': 'notification-targets',
  'Datacenter → Options': 'options',
  'Datacenter → Permissions → API Tokens': 'apitokens',
  'Datacenter → Permissions → Two Factor': 'tfa',
  'Datacenter → Permissions → Users': 'users',
  'Datacenter → Permissions': 'permissions',
  'Datacenter → Replication': 'replication',
  'Datacenter → Resource Mappings': 'resources',
  'Datacenter → SDN': 'sdn',
  'Datacenter → Storage': 'storage',
}

export const NODE_PAGES: Readonly<Record<string, string>> = {
  'Ceph → OSD': 'ceph-osdtree',
  'Ceph → Pools': 'ceph-pools',
  'Node → Subscription': 'support',
  'System → Certificates': 'certificates',
  'System → DNS': 'dns',
  'System → Network': 'network',
  'System → Time': 'time',
  'Updates → Repositories': 'aptrepositories',
}

/** Splits a text so that its odd parts are menu paths. A longer path is listed before its beginning. */
export const PROXMOX_PAGE = new RegExp(`(${Object.keys({ ...DATACENTER_PAGES, ...NODE_PAGES }).join('|')})`)
