namespace Jarvis.Simulator.Tests.Api;

/// <summary>A call to every endpoint, ordered so that each call's preconditions are met.</summary>
internal static class EndpointCallSequence
{
    public sealed record Step(
        string Method,
        string Path,
        (string, string)[] Form,
        bool Wait = true,
        string? ExpectedError = null,
        bool UseTicket = false
    );

    public static IEnumerable<Step> Steps =>
        [
            .. Reads(),
            .. AccessSteps(),
            .. ClusterSteps(),
            .. SettingsSteps(),
            .. NodeSteps(),
            .. GuestSteps("qemu", 105),
            .. GuestSteps("lxc", 106),
            .. ConsoleSteps(),
            .. FinalSteps(),
        ];

    private static Step Get(string path) => new("GET", path, []);

    private static Step Post(string path, params (string, string)[] form) => new("POST", path, form);

    private static Step Put(string path, params (string, string)[] form) => new("PUT", path, form);

    private static Step Delete(string path) => new("DELETE", path, []);

    private static IEnumerable<Step> Reads() =>
        [
            .. """
                /version /access/domains /access/ticket /access/permissions /access/users /access/users?full=1 /access/users/root@pam
                /access/users/root@pam/token /access/users/root@pam/token/test /access/roles /access/roles/PVEAuditor /access/acl /access/groups
                /access/tfa /nodes/pve1/apt/repositories
                /cluster/status /cluster/resources /cluster/tasks /cluster/log /cluster/nextid /cluster/options /cluster/ha/status/current
                /cluster/ha/status/manager_status /cluster/ha/resources /cluster/ha/resources/vm:100 /cluster/ha/rules /cluster/backup
                /cluster/backup/backup-3f6c1a70-41d2/included_volumes
                /cluster/backup/backup-3f6c1a70-41d2 /cluster/backup-info/not-backed-up /cluster/replication /cluster/ceph/status
                /cluster/metrics/export /cluster/config/join /cluster/config/nodes /cluster/config/qdevice /cluster/config/totem /cluster/sdn/zones
                /cluster/firewall/options /pools /pools?poolid=prod /pools/prod /storage /storage/nfs /nodes
                /nodes/pve1/status /nodes/pve1/version /nodes/pve1/rrddata?timeframe=hour /nodes/pve1/tasks /nodes/pve1/apt/update
                /nodes/pve1/apt/versions /nodes/pve1/services /nodes/pve1/services/pveproxy/state /nodes/pve1/network /nodes/pve1/network/vmbr0
                /nodes/pve1/config /nodes/pve1/journal /nodes/pve1/syslog /nodes/pve1/time /nodes/pve1/dns /nodes/pve1/subscription /nodes/pve1/report
                /nodes/pve1/certificates/info /nodes/pve1/firewall/options /nodes/pve1/disks/list /nodes/pve1/disks/smart?disk=/dev/sda
                /nodes/pve1/disks/smart?disk=/dev/nvme0n1 /nodes/pve1/disks/zfs /nodes/pve1/disks/zfs/tank /nodes/pve2/disks/lvm
                /nodes/pve2/disks/lvmthin /nodes/pve1/ceph/status /nodes/pve1/ceph/osd /nodes/pve1/ceph/pool /nodes/pve1/ceph/mon
                /nodes/pve1/storage?format=1 /nodes/pve1/storage/nfs/status /nodes/pve1/storage/local/content /nodes/pve1/storage/nfs/rrddata?timeframe=day
                /nodes/pve1/storage/nfs/prunebackups /nodes/pve2/replication /nodes/pve2/replication/102-0/log /nodes/pve1/qemu /nodes/pve1/lxc
                /nodes/pve2/qemu/102/status/current /nodes/pve2/qemu/102/config /nodes/pve2/qemu/102/pending /nodes/pve2/qemu/102/snapshot
                /nodes/pve2/qemu/102/snapshot/before-upgrade/config /nodes/pve2/qemu/102/migrate /nodes/pve2/qemu/102/rrddata?timeframe=week
                /nodes/pve2/qemu/102/firewall/options /nodes/pve2/qemu/102/agent/network-get-interfaces /nodes/pve2/qemu/102/agent/get-osinfo
                /nodes/pve2/qemu/102/agent/get-fsinfo /nodes/pve2/qemu/102/agent/get-host-name
                /nodes/pve2/lxc/103/status/current /nodes/pve2/lxc/103/config /nodes/pve2/lxc/103/pending /nodes/pve2/lxc/103/snapshot
                /nodes/pve2/lxc/103/migrate /nodes/pve2/lxc/103/rrddata?timeframe=month /nodes/pve2/lxc/103/firewall/options /nodes/pve2/lxc/103/interfaces
                """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(Get),
            Get("/cluster/ceph/flags/noout"),
            Put("/cluster/ceph/flags/noout", ("value", "0")),
            Get("/nodes/pve1/ceph/cmd-safety?service=osd&id=0&action=stop"),
            Get("/nodes/pve1/vzdump/defaults?storage=nfs"),
            Get("/nodes/pve1/vzdump/extractconfig?volume=<backup>"),
            // This scenario has no backup server. FileRestoreTests checks the successful responses.
            Get("/nodes/pve1/storage/pbs/file-restore/list?volume=x&filepath=Lw==") with
            {
                ExpectedError = "storage 'pbs' does not exist",
            },
            Get("/nodes/pve1/storage/pbs/file-restore/download?volume=x&filepath=Lw==") with
            {
                ExpectedError = "storage 'pbs' does not exist",
            },
            Put("/storage/local", ("prune-backups", "keep-last=9")),
            Get("/cluster/ha/groups") with
            {
                ExpectedError = "cannot index groups: ha groups have been migrated to rules",
            },
            Post("/cluster/ha/groups", ("group", "main"), ("nodes", "pve1")) with
            {
                ExpectedError = "cannot create group: ha groups have been migrated to rules",
            },
            Delete("/cluster/ha/groups/main") with
            {
                ExpectedError = "cannot delete group: ha groups have been migrated to rules",
            },
            Post(
                "/cluster/ha/rules",
                ("rule", "main"),
                ("type", "node-affinity"),
                ("resources", "vm:100"),
                ("nodes", "pve1")
            ),
            Get("/cluster/ha/rules"),
            Delete("/cluster/ha/rules/main"),
            Post("/cluster/ha/status/disarm-ha", ("resource-mode", "ignore")),
            Post("/cluster/ha/status/arm-ha"),
        ];

    private static IEnumerable<Step> AccessSteps() =>
        [
            Post("/access/ticket", ("username", "root@pam"), ("password", Rig.Password)),
            Post("/access/groups", ("groupid", "ops")),
            Get("/access/groups/ops"),
            Post("/access/roles", ("roleid", "Starter"), ("privs", "VM.PowerMgmt,VM.Audit")),
            Post("/access/users", ("userid", "ann@pve"), ("password", "long enough"), ("groups", "ops")),
            Put("/access/users/ann@pve", ("comment", "on call")),
            Put("/access/acl", ("path", "/vms/105"), ("roles", "Starter"), ("users", "ann@pve")),
            Post("/access/users/ann@pve/token/one", ("privsep", "1")) with
            {
                UseTicket = true,
            },
            Put("/access/password", ("userid", "root@pam"), ("password", Rig.Password)) with
            {
                UseTicket = true,
            },
            Put("/access/users/root@pam/token/test", ("comment", "tests")),
            Post("/access/users/root@pam/token/two"),
            Delete("/access/users/root@pam/token/two"),
            Delete("/access/users/ann@pve"),
        ];

    private static IEnumerable<Step> ClusterSteps() =>
        [
            Put("/cluster/options", ("description", "the lab")),
            Post(
                "/cluster/backup",
                ("storage", "nfs"),
                ("vmid", "104"),
                ("schedule", "03:00"),
                ("id", "backup-00000001-0001")
            ),
            Put("/cluster/backup/backup-00000001-0001", ("enabled", "0")),
            Delete("/cluster/backup/backup-00000001-0001"),
            Post("/cluster/ha/resources", ("sid", "ct:103")),
            Put("/cluster/ha/resources/ct:103", ("comment", "cache")),
            Post("/cluster/ha/resources/vm:100/migrate", ("node", "pve2")),
            Delete("/cluster/ha/resources/ct:103"),
            Post("/nodes/pve1/qemu", ("vmid", "390"), ("scsi0", "tank:1")),
            Post("/cluster/replication", ("id", "390-0"), ("type", "local"), ("target", "pve2")),
            Post("/nodes/pve1/replication/390-0/schedule_now"),
            Get("/cluster/replication/390-0"),
            Put("/cluster/replication/390-0", ("delete", "remove_job")),
            Delete("/cluster/replication/390-0?force=1"),
            Delete("/nodes/pve1/qemu/390"),
            Post("/pools", ("poolid", "lab")),
            Put("/pools/lab", ("vms", "105")),
            Put("/pools/lab", ("vms", "105"), ("delete", "1")),
            Delete("/pools/lab"),
        ];

    private static IEnumerable<Step> SettingsSteps() =>
        [
            Post("/storage", ("storage", "extra"), ("type", "dir"), ("path", "/srv/extra")),
            Delete("/storage/extra"),
            Post("/pools", ("poolid", "prod/web")),
            Put("/pools", ("poolid", "prod/web"), ("comment", "Web servers")),
            Delete("/pools?poolid=prod/web"),
            .. MappingSteps("dir", "node=pve1,path=/srv/media"),
            .. MappingSteps("pci", "node=pve1,id=8086:46d1,path=0000:00:02.0"),
            .. MappingSteps("usb", "node=pve1,id=1a86:7523"),
            Post("/cluster/firewall/groups", ("group", "web")),
            Get("/cluster/firewall/groups"),
            .. RuleSteps("/cluster/firewall/groups/web"),
            Delete("/cluster/firewall/groups/web"),
            Put("/nodes/pve1/firewall/options", ("enable", "1")),
            .. RuleSteps("/nodes/pve1/firewall/rules"),
            .. FirewallSteps("/cluster/firewall"),
            .. FirewallSteps("/nodes/pve2/qemu/102/firewall"),
            .. FirewallSteps("/nodes/pve2/lxc/103/firewall"),
        ];

    private static IEnumerable<Step> ObjectSteps(string list, string id, params (string, string)[] form) =>
        [Post(list, form), Get(list), Get($"{list}/{id}"), Put($"{list}/{id}", form), Delete($"{list}/{id}")];

    private static IEnumerable<Step> MappingSteps(string type, string entry) =>
        ObjectSteps("/cluster/mapping/" + type, "extra", ("id", "extra"), ("map", entry));

    private static IEnumerable<Step> RuleSteps(string path) =>
        ObjectSteps(path, "0", ("type", "in"), ("action", "ACCEPT"));

    private static IEnumerable<Step> FirewallSteps(string path) =>
        [
            Put(path + "/options", ("enable", "1")),
            .. RuleSteps(path + "/rules"),
            .. ObjectSteps(path + "/aliases", "nas", ("name", "nas"), ("cidr", "10.0.0.5")),
            Post(path + "/ipset", ("name", "lan")),
            Get(path + "/ipset"),
            .. ObjectSteps(path + "/ipset/lan", "10.0.0.0/24", ("cidr", "10.0.0.0/24")),
            Delete(path + "/ipset/lan"),
        ];

    private static IEnumerable<Step> NodeSteps() =>
        [
            Post("/nodes/pve1/apt/update"),
            Put("/nodes/pve1/apt/repositories", ("handle", "test")),
            Post(
                "/nodes/pve1/apt/repositories",
                ("path", "/etc/apt/sources.list.d/pve-test.sources"),
                ("index", "0"),
                ("enabled", "0")
            ),
            Post("/nodes/pve1/services/cron/restart"),
            Post("/nodes/pve1/services/cron/stop"),
            Post("/nodes/pve1/services/cron/start"),
            Post("/nodes/pve1/services/cron/reload"),
            Post("/nodes/pve1/network", ("iface", "vmbr7"), ("type", "bridge")),
            Delete("/nodes/pve1/network"),
            Put("/nodes/pve1/network"),
            Put("/nodes/pve1/config", ("description", "first")),
            Post("/nodes/pve2/wakeonlan"),
            Get("/nodes/pve1/tasks/<upid>/status"),
            Get("/nodes/pve1/tasks/<upid>/log"),
            Delete("/nodes/pve1/tasks/<upid>"),
            Get("/nodes/pve1/capabilities/qemu/cpu"),
            Get("/cluster/mapping/pci"),
            Get("/cluster/mapping/usb"),
            Get("/nodes/pve1/aplinfo"),
            Post("/nodes/pve1/aplinfo", ("storage", "local"), ("template", "debian-12-standard_12.12-1_amd64.tar.zst")),
            Post("/nodes/pve1/storage/local/upload"),
            Post(
                "/nodes/pve1/storage/local/download-url",
                ("content", "iso"),
                ("filename", "x.iso"),
                ("url", "https://mirror.example/x.iso")
            ),
            Get("/nodes/pve1/storage/local/content/local:iso%2Ftiny.iso"),
            Put("/nodes/pve1/storage/local/content/local:iso%2Ftiny.iso", ("notes", "tiny")),
            Delete("/nodes/pve1/storage/local/content/local:iso%2Ftiny.iso"),
            Post("/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs")),
        ];

    private static IEnumerable<Step> GuestSteps(string kind, int vmid)
    {
        var qemu = kind == "qemu";
        var guestPath = $"/nodes/pve3/{kind}/{vmid}";
        var snapshotGuestPath = qemu ? guestPath : "/nodes/pve2/lxc/103";
        Step[] steps =
        [
            Post(snapshotGuestPath + "/snapshot", ("snapname", "one")),
            Get(snapshotGuestPath + "/snapshot/one/config"),
            Post(snapshotGuestPath + "/snapshot/one/rollback"),
            Delete(snapshotGuestPath + "/snapshot/one"),
            Post(guestPath + "/status/start"),
            Post(guestPath + "/status/reboot"),
            Post(guestPath + "/status/shutdown"),
            Post(guestPath + "/status/start"),
            Post(guestPath + "/status/stop"),
            Put(guestPath + "/config", ("description", "changed")),
            Put(guestPath + "/resize", ("disk", qemu ? "scsi0" : "rootfs"), ("size", "+2G")),
            Post(
                $"{guestPath}/{(qemu ? "move_disk" : "move_volume")}",
                (qemu ? "disk" : "volume", qemu ? "scsi0" : "rootfs"),
                ("storage", qemu ? "nfs" : "local-lvm"),
                ("delete", "1")
            ),
            Post(guestPath + "/clone", ("newid", $"{vmid + 200}"), ("full", "1")),
            Post($"{guestPath}/migrate", ("target", "pve2"), (qemu ? "with-local-disks" : "restart", "1")),
            Post(
                $"/nodes/pve2/{kind}/{vmid}/migrate",
                ("target", "pve3"),
                (qemu ? "with-local-disks" : "restart", "1")
            ),
            Post($"/nodes/pve3/{kind}/{vmid + 200}/template"),
            Delete($"/nodes/pve3/{kind}/{vmid + 200}?purge=1"),
        ];
        return steps.Concat(qemu ? QemuOnly(guestPath) : LxcOnly(guestPath));
    }

    private static IEnumerable<Step> QemuOnly(string guestPath) =>
        [
            Post(guestPath + "/config", ("cores", "2")) with
            {
                Wait = false,
            },
            Post(guestPath + "/status/start"),
            Post(guestPath + "/status/suspend"),
            Post(guestPath + "/status/resume"),
            Post(guestPath + "/status/reset"),
            Post("/nodes/pve2/qemu/102/agent/ping"),
            Post("/nodes/pve2/qemu/102/agent/fstrim"),
            Post("/nodes/pve2/qemu/102/agent/exec", ("command", "uptime")),
            Get("/nodes/pve2/qemu/102/agent/exec-status?pid=<pid>"),
            Post("/nodes/pve3/qemu", ("vmid", "300"), ("name", "fresh"), ("memory", "512"), ("scsi0", "local-lvm:4")),
            Post(guestPath + "/status/stop"),
        ];

    private static IEnumerable<Step> LxcOnly(string guestPath) =>
        [
            Post(
                "/nodes/pve3/lxc",
                ("vmid", "301"),
                ("hostname", "fresh"),
                ("ostemplate", "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst"),
                ("rootfs", "local-lvm:4")
            ),
            Post(guestPath + "/status/start"),
            Post(guestPath + "/status/suspend") with
            {
                Wait = false,
            },
            Post(guestPath + "/status/resume") with
            {
                Wait = false,
            },
        ];

    private static IEnumerable<Step> ConsoleSteps() =>
        [
            Post("/nodes/pve1/termproxy"),
            Post(
                "/access/vncticket",
                ("authid", "root@pam!test"),
                ("path", "/nodes/pve1"),
                ("privs", "Sys.Console"),
                ("vncticket", "<ticket>")
            ),
            Post("/nodes/pve1/vncshell"),
            Get("/nodes/pve1/vncwebsocket?port=5900&vncticket=x"),
            Post("/nodes/pve2/qemu/102/vncproxy") with
            {
                Wait = false,
            },
            Get("/nodes/pve2/qemu/102/vncwebsocket?port=5900&vncticket=x"),
            Post("/nodes/pve2/qemu/102/termproxy"),
            Post("/nodes/pve2/lxc/103/vncproxy"),
            Post("/nodes/pve2/lxc/103/termproxy"),
            Get("/nodes/pve2/lxc/103/vncwebsocket?port=5900&vncticket=x"),
        ];

    private static IEnumerable<Step> FinalSteps() =>
        [
            Delete("/nodes/pve1/storage/nfs/prunebackups?prune-backups=keep-last%3D1"),
            Post("/nodes/pve3/migrateall", ("target", "pve2"), ("vms", "301")),
            Post("/nodes/pve2/startall", ("vms", "301")),
            Post("/nodes/pve2/stopall", ("vms", "301")),
            Post("/nodes/pve2/status", ("command", "reboot")),
        ];
}
