namespace Jarvis.Simulator.Api;

internal static partial class EndpointTable
{
    private const string PoolAllocate = "/pool/{poolid} Pool.Allocate";
    private const string PoolChanges = "allow-move?:boolean=0 comment? delete?:boolean=0 storage? vms?";

    private static IEnumerable<PveEndpoint> Cluster() =>
        [
            Get("/version", "all", "", SimulatedClusterApi.Version),
            Get("/cluster/status", Audit, "", SimulatedClusterApi.Status),
            Get("/cluster/resources", "all", "type?:enum(vm|storage|node|sdn)", ResourcesApi.List),
            Get("/cluster/tasks", "all", "", TasksApi.ClusterList),
            Get("/cluster/log", "all", "max?:integer(1..)", SimulatedClusterApi.Log),
            Get("/cluster/nextid", "all", "vmid?:vmid", SimulatedClusterApi.NextId),
            Get("/cluster/options", Audit, "", SimulatedClusterApi.Options),
            Put(
                "/cluster/options",
                "/ Sys.Modify",
                "bwlimit? consent-text? console?:enum(applet|vv|html5|xtermjs) crs? delete? description? "
                    + "email_from? fencing?:enum(watchdog|hardware|both) ha? http_proxy? "
                    + "keyboard?:enum(de|de-ch|da|en-gb|en-us|es|fi|fr|fr-be|fr-ca|fr-ch|hu|is|it|ja|lt|mk|nl|no|pl|pt|pt-br|sv|sl|tr) "
                    + "language?:enum(ar|ca|da|de|en|es|eu|fa|fr|hr|he|it|ja|ka|kr|nb|nl|nn|pl|pt_BR|ru|sl|sv|tr|ukr|zh_CN|zh_TW) "
                    + "location? mac_prefix? max_workers?:integer(1..) migration? migration_unsecure?:boolean next-id? "
                    + "notify? registered-tags? replication? tag-style? u2f? user-tag-access? webauthn?",
                SimulatedClusterApi.UpdateOptions
            ),
            Get("/cluster/ha/status/current", Audit, "", SimulatedHaApi.Current),
            Get("/cluster/ha/status/manager_status", Audit, "", SimulatedHaApi.ManagerStatus),
            Post(
                "/cluster/ha/status/disarm-ha",
                "/ Sys.Console",
                "resource-mode:enum(freeze|ignore)",
                SimulatedHaApi.Disarm
            ),
            Post("/cluster/ha/status/arm-ha", "/ Sys.Console", "", SimulatedHaApi.Arm),
            Get("/cluster/ha/resources", Audit, "type?:enum(ct|vm)", SimulatedHaApi.List),
            Post(
                "/cluster/ha/resources",
                "/ Sys.Console",
                "sid auto-rebalance?:boolean comment? failback?:boolean group? max_relocate?:integer(0..) "
                    + "max_restart?:integer(0..) state?:enum(started|stopped|enabled|disabled|ignored) "
                    + "type?:enum(ct|vm)",
                SimulatedHaApi.Add
            ),
            Put(
                "/cluster/ha/resources/{sid}",
                "/ Sys.Console",
                "auto-rebalance?:boolean comment? delete? digest?:digest failback?:boolean group? "
                    + "max_relocate?:integer(0..) max_restart?:integer(0..) "
                    + "state?:enum(started|stopped|enabled|disabled|ignored)",
                SimulatedHaApi.Update
            ),
            Delete("/cluster/ha/resources/{sid}", "/ Sys.Console", "purge?:boolean", SimulatedHaApi.Remove),
            Post("/cluster/ha/resources/{sid}/migrate", "/ Sys.Console", "node:node", SimulatedHaApi.Migrate),
            Get("/cluster/ha/groups", Audit, "", HaRulesApi.ListGroups),
            Post(
                "/cluster/ha/groups",
                "/ Sys.Console",
                "group nodes nofailback?:boolean restricted?:boolean type?:enum(group)",
                HaRulesApi.AddGroup
            ),
            Delete("/cluster/ha/groups/{group}", "/ Sys.Console", "", HaRulesApi.RemoveGroup),
            Get(
                "/cluster/ha/rules",
                Audit,
                "resource? type?:enum(node-affinity|resource-affinity)",
                HaRulesApi.ListRules
            ),
            Post(
                "/cluster/ha/rules",
                "/ Sys.Console",
                "rule resources type:enum(node-affinity|resource-affinity) affinity?:enum(positive|negative) "
                    + "disable?:boolean nodes? strict?:boolean",
                HaRulesApi.AddRule
            ),
            Delete("/cluster/ha/rules/{rule}", "/ Sys.Console", "", HaRulesApi.RemoveRule),
            Get("/cluster/backup", Audit, "", BackupJobsApi.List),
            Post(
                "/cluster/backup",
                "/ Sys.Modify",
                $"{VzdumpParameters} {BackupJobParameters} id?:id",
                BackupJobsApi.Add
            ),
            Put(
                "/cluster/backup/{id}",
                "/ Sys.Modify",
                $"{VzdumpParameters} {BackupJobParameters} delete?",
                BackupJobsApi.Update
            ),
            Delete("/cluster/backup/{id}", "/ Sys.Modify", "", BackupJobsApi.Remove),
            Get("/cluster/backup-info/not-backed-up", Audit, "", BackupJobsApi.NotBackedUp),
            Get("/cluster/replication", "all", "", ReplicationApi.Jobs),
            Post(
                "/cluster/replication",
                "all",
                "id target:node type:enum(local) comment? disable?:boolean rate?:number(1..) schedule? source?:node",
                ReplicationApi.Add
            ),
            Get("/cluster/replication/{id}", "all", "", ReplicationApi.Read),
            Put("/cluster/replication/{id}", "all", "delete:enum(remove_job)", ReplicationApi.Update),
            Delete("/cluster/replication/{id}", "all", "force?:boolean=0 keep?:boolean=0", ReplicationApi.Remove),
            Get("/cluster/ceph/status", CephAudit, "", CephApi.Status),
            Get("/cluster/ceph/flags/{flag}", Audit, "", CephMaintenanceApi.ReadFlag),
            Put("/cluster/ceph/flags/{flag}", "/ Sys.Modify", "value:boolean", CephMaintenanceApi.UpdateFlag),
            Get(
                "/cluster/metrics/export",
                Audit,
                "history?:boolean local-only?:boolean node-list? start-time?:integer",
                MetricsApi.Export
            ),
            Get("/cluster/config/join", Audit, "node?:node", SimulatedClusterApi.Join),
            Get("/pools", "all", "poolid? type?:enum(qemu|lxc|storage)", PoolsApi.List),
            Get("/pools/{poolid}", "/pool/{poolid} Pool.Audit", "type?:enum(qemu|lxc|storage)", PoolsApi.Read),
            Get("/cluster/config/qdevice", Audit, "", QDeviceApi.Status),
            Get("/cluster/config/nodes", Audit, "", SimulatedClusterApi.ConfigNodes),
            Get("/cluster/config/totem", Audit, "", SimulatedClusterApi.Totem),
            Get("/cluster/ha/resources/{sid}", Audit, "", SimulatedHaApi.Read),
            Get("/cluster/backup/{id}", Audit, "", BackupJobsApi.Read),
            Get("/cluster/backup/{id}/included_volumes", Audit, "", BackupJobVolumesApi.List),
            Post("/pools", PoolAllocate, "poolid:pool comment?", PoolsApi.Add),
            Put("/pools", PoolAllocate, "poolid:pool " + PoolChanges, PoolsApi.Update),
            Put("/pools/{poolid}", PoolAllocate, PoolChanges, PoolsApi.Update),
            Delete("/pools", PoolAllocate, "poolid:pool", PoolsApi.Remove),
            Delete("/pools/{poolid}", PoolAllocate, "", PoolsApi.Remove),
            Get(
                "/cluster/sdn/zones",
                "all",
                "pending?:boolean running?:boolean type?:enum(evpn|faucet|qinq|simple|vlan|vxlan)",
                SimulatedClusterApi.EmptyList
            ),
        ];
}
