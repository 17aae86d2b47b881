using System.Collections.Frozen;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>The values of an entry's <c>appliesTo</c>, and the task types that each of them stands for.</summary>
internal static class LogScopes
{
    public const string Journal = "journal";
    public const string App = "app";
    public const string Storage = "storage";
    public const string Replication = "replication";
    public const string MajorUpgrade = "major-upgrade";
    private const string AnyTask = "task";
    private const string Ceph = "ceph";

    private static readonly FrozenDictionary<string, string[]> TypesByScope = new Dictionary<string, string>
    {
        ["backup"] = "vzdump prunebackups",
        ["restore"] = "qmrestore vzrestore",
        ["start"] = "qmstart vzstart hastart startall bulk-start qmresume vzresume qmreboot vzreboot qmreset",
        ["stop"] =
            "qmstop vzstop qmshutdown vzshutdown hastop hashutdown stopall bulk-shutdown qmreboot vzreboot "
            + "qmsuspend vzsuspend qmpause suspendall bulk-suspend",
        ["migration"] = "qmigrate vzmigrate hamigrate migrateall bulk-migrate qmtunnel vzmtunnel",
        ["snapshot"] = "qmsnapshot vzsnapshot qmdelsnapshot vzdelsnapshot qmrollback vzrollback",
        ["clone"] = "qmclone vzclone qmtemplate vztemplate",
        ["create"] = "qmcreate vzcreate",
        ["disk"] =
            "qmmove move_volume resize qmresize imgcopy imgdel unknownimgdel qmconfig qmdestroy vzdestroy diskinit "
            + "wipedisk dircreate dirremove lvmcreate lvmremove lvmthincreate lvmthinremove zfscreate zfsremove",
        ["update"] = "aptupdate",
        ["download"] = "download ociregistrypull",
        ["certificate"] = "acmenewcert acmerenew acmerevoke acmeregister acmeupdate acmerefresh acmedeactivate",
        ["ha"] = "hastart hastop hashutdown hamigrate",
    }.ToFrozenDictionary(scope => scope.Key, scope => scope.Value.Split(' '), StringComparer.Ordinal);

    private static readonly string[] Names =
    [
        AnyTask,
        Journal,
        App,
        Storage,
        Replication,
        Ceph,
        MajorUpgrade,
        .. TypesByScope.Keys,
    ];

    /// <summary>Returns the scopes of a Proxmox task type, or of a scope's own name.</summary>
    public static HashSet<string> FromTaskType(string type)
    {
        HashSet<string> scopes = [type, .. TypesByScope.Where(s => s.Value.Contains(type)).Select(s => s.Key)];
        if (type is not (Storage or Journal or App or MajorUpgrade))
        {
            scopes.Add(AnyTask);
        }

        if (type.StartsWith(Ceph, StringComparison.Ordinal))
        {
            scopes.Add(Ceph);
        }

        return scopes;
    }

    /// <summary>Returns the scope that a misspelt value means. Any other value may be a task type.</summary>
    public static string? Suggest(string value)
    {
        if (Names.Contains(value) || TypesByScope.Values.Any(types => types.Contains(value)))
        {
            return null;
        }

        return Names.FirstOrDefault(name => EditDistance.IgnoringCase(name, value) <= Math.Min(2, name.Length / 3));
    }
}
