namespace Jarvis.Simulator.Api;

internal static partial class EndpointTable
{
    /// <summary>The parameters that become options of a configuration object. They decide the type of a value.</summary>
    public const string SectionParameters =
        $"{StorageOptions} {PciOptions} {GuestFirewallOptions} nomatch?:boolean ebtables?:boolean "
        + "repeat-missed?:boolean protected?:boolean quiet?:boolean remove?:boolean stdexcludes?:boolean "
        + "stop?:boolean ionice?:integer lockwait?:integer pigz?:integer stopwait?:integer zstd?:integer";

    private const string StorageTypes =
        "enum(btrfs|cephfs|cifs|dir|esxi|iscsi|iscsidirect|lvm|lvmthin|nfs|pbs|rbd|zfs|zfspool)";

    private const string StorageOptions =
        "blocksize? bwlimit? content? create-base-path?:boolean create-subdirs?:boolean disable?:boolean domain? "
        + "encryption-key? fingerprint? format?:enum(raw|qcow2|subvol|vmdk) is_mountpoint?=no "
        + "max-protected-backups?:integer(-1..) mountpoint?:path namespace? nodes? options? password? pool? "
        + "port?:integer(1..65535) preallocation?:enum(off|metadata|falloc|full)=metadata prune-backups?:retention "
        + "saferemove?:boolean server? shared?:boolean smbversion?:enum(default|2.0|2.1|3|3.0|3.11)=default "
        + "sparse?:boolean subdir?:path username?";

    private const string PciOptions = "live-migration-capable?:boolean=0 mdev?:boolean=0";
    private const string LogLevel = "enum(emerg|alert|crit|err|warning|notice|info|debug|nolog)";
    private const string LogLevels = $"log_level_in?:{LogLevel} log_level_out?:{LogLevel}";
    private const string Policies = "policy_in?:enum(ACCEPT|REJECT|DROP) policy_out?:enum(ACCEPT|REJECT|DROP)";
    private const string Edit = "delete? digest?:digest";

    private const string GuestFirewallOptions =
        "dhcp?:boolean=0 enable?:boolean=0 ipfilter?:boolean macfilter?:boolean=1 ndp?:boolean radv?:boolean "
        + $"{LogLevels} {Policies}";

    private const string RuleTypes = "enum(in|out|forward|group)";
    private const string RuleOptions =
        $"comment?:comment dest? digest?:digest dport? enable?:integer(0..) icmp-type? iface? log?:{LogLevel} macro? proto? "
        + "source? sport?";

    private static IEnumerable<PveEndpoint> Settings() =>
        [
            Get("/storage", "all", $"type?:{StorageTypes}", StorageConfigApi.List),
            Post(
                "/storage",
                "/storage Datastore.Allocate",
                $"storage:storage type:{StorageTypes} {StorageOptions} datastore? export?:path path?:path portal? "
                    + "share? target? thinpool? vgname?",
                StorageConfigApi.Add
            ),
            Get("/storage/{storage}", "/storage/{storage} Datastore.Allocate", "", StorageConfigApi.Read),
            Put(
                "/storage/{storage}",
                "/storage Datastore.Allocate",
                $"{StorageOptions} {Edit}",
                StorageConfigApi.Update
            ),
            Delete("/storage/{storage}", "/storage Datastore.Allocate", "", StorageConfigApi.Remove),
            .. Mappings("dir", ""),
            .. Mappings("pci", PciOptions),
            .. Mappings("usb", ""),
            .. ClusterFirewall(),
            .. Firewall("/nodes/{node}/firewall", NodeAudit, NodeModify, $"enable?:boolean=1 {LogLevels}"),
            .. GuestFirewall("/nodes/{node}/qemu/{vmid}/firewall"),
            .. GuestFirewall("/nodes/{node}/lxc/{vmid}/firewall"),
        ];

    private static IEnumerable<PveEndpoint> Mappings(string type, string options)
    {
        var path = "/cluster/mapping/" + type;
        var acl = "/mapping/" + type;
        var audit = $"{acl}/{{id}} Mapping.Use or {acl}/{{id}} Mapping.Modify or {acl}/{{id}} Mapping.Audit";
        return
        [
            Get(path, "all", "", MappingsApi.List),
            Post(path, acl + " Mapping.Modify", $"id:id map:array description? {options}", MappingsApi.Add),
            Get(path + "/{id}", audit, "", MappingsApi.Read),
            Put(
                path + "/{id}",
                acl + "/{id} Mapping.Modify",
                $"{(type == "usb" ? "map" : "map?")}:array description? {options} {Edit}",
                MappingsApi.Update
            ),
            Delete(path + "/{id}", acl + " Mapping.Modify", "", MappingsApi.Remove),
        ];
    }

    private static IEnumerable<PveEndpoint> ClusterFirewall()
    {
        const string Path = "/cluster/firewall";
        const string Modify = "/ Sys.Modify";
        return
        [
            .. Firewall(Path, Audit, Modify, $"ebtables?:boolean=1 enable?:integer(0..) {Policies}"),
            .. AliasesAndIpSets(Path, Audit, Modify),
            Get(Path + "/groups", "all", "", FirewallApi.ListGroups),
            Post(
                Path + "/groups",
                Modify,
                "group:name comment?:comment digest?:digest rename?:name",
                FirewallApi.SaveGroup
            ),
            Delete(Path + "/groups/{group}", Modify, "", FirewallApi.RemoveGroup),
            .. Rules(Path + "/groups/{group}", Audit, Modify),
        ];
    }

    private static IEnumerable<PveEndpoint> GuestFirewall(string path)
    {
        const string Modify = "/vms/{vmid} VM.Config.Network";
        return Firewall(path, GuestAudit, Modify, GuestFirewallOptions)
            .Concat(AliasesAndIpSets(path, GuestAudit, Modify))
            .Select(e => e.Segments[^1] == "options" ? e : e with { ExecutionNode = ExecutionNode.Local });
    }

    private static IEnumerable<PveEndpoint> Firewall(string path, string audit, string modify, string options) =>
        [
            Get(path + "/options", audit, "", FirewallApi.ReadOptions),
            Put(path + "/options", modify, $"{options} {Edit}", FirewallApi.UpdateOptions),
            .. Rules(path + "/rules", audit, modify),
        ];

    private static IEnumerable<PveEndpoint> Rules(string path, string audit, string modify) =>
        [
            Get(path, audit, "", FirewallRulesApi.List),
            Post(path, modify, $"action type:{RuleTypes} pos?:integer(0..) {RuleOptions}", FirewallRulesApi.Add),
            Get(path + "/{pos}", audit, "", FirewallRulesApi.Read),
            Put(
                path + "/{pos}",
                modify,
                $"action? type?:{RuleTypes} delete? moveto?:integer(0..) {RuleOptions}",
                FirewallRulesApi.Update
            ),
            Delete(path + "/{pos}", modify, "digest?:digest", FirewallRulesApi.Remove),
        ];

    private static IEnumerable<PveEndpoint> AliasesAndIpSets(string path, string audit, string modify)
    {
        var alias = path + "/aliases/{name}";
        var ipSet = path + "/ipset/{name}";
        var entry = ipSet + "/{cidr*}";
        return
        [
            Get(path + "/aliases", audit, "", FirewallApi.ListAliases),
            Post(path + "/aliases", modify, "name:name cidr:cidr comment?:comment", FirewallApi.AddAlias),
            Get(alias, audit, "", FirewallApi.ReadAlias),
            Put(alias, modify, "cidr:cidr comment?:comment digest?:digest rename?:name", FirewallApi.UpdateAlias),
            Delete(alias, modify, "digest?:digest", FirewallApi.RemoveAlias),
            Get(path + "/ipset", audit, "", FirewallApi.ListIpSets),
            Post(
                path + "/ipset",
                modify,
                "name:name comment?:comment digest?:digest rename?:name",
                FirewallApi.SaveIpSet
            ),
            Delete(ipSet, modify, "force?:boolean", FirewallApi.RemoveIpSet),
            Get(ipSet, audit, "", FirewallApi.ListEntries),
            Post(ipSet, modify, "cidr:cidr-or-alias comment?:comment nomatch?:boolean", FirewallApi.AddEntry),
            Get(entry, audit, "", FirewallApi.ReadEntry),
            Put(entry, modify, "comment?:comment digest?:digest nomatch?:boolean", FirewallApi.UpdateEntry),
            Delete(entry, modify, "digest?:digest", FirewallApi.RemoveEntry),
        ];
    }
}
