using System.Text.RegularExpressions;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>Evaluates a token's privileges. The server omits what a token cannot see, so empty lists prove nothing.</summary>
internal sealed partial class PbsPrivileges(IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> byPath)
{
    public const string Audit = "Datastore.Audit";
    private const string DatastorePath = "/datastore";
    private const string RemotePath = "/remote";

    /// <summary>Each privilege that Jarvis uses, with the smallest built-in role that has it.</summary>
    private static readonly (PbsMissingPrivilege Privilege, string Role)[] Required =
    [
        (new(Audit, DatastorePath, "list datastores, snapshots and jobs"), "DatastoreAudit"),
        (new("Remote.Audit", RemotePath, "list sync jobs that use a remote"), "RemoteAudit"),
        (new("Datastore.Verify", DatastorePath, "run verify jobs"), "DatastoreReader"),
        (new("Datastore.Modify", DatastorePath, "run prune, sync and garbage collection jobs"), "DatastoreAdmin"),
        (new("Datastore.Backup", DatastorePath, "run sync jobs"), "DatastoreAdmin"),
        (new("Remote.Read", RemotePath, "run sync jobs that pull from a remote"), "RemoteSyncOperator"),
    ];

    /// <summary>The commands that create a read-only token.</summary>
    public static IReadOnlyList<string> SetupCommands =>
        [
            "proxmox-backup-manager user create jarvis@pbs",
            "proxmox-backup-manager user generate-token jarvis@pbs jarvis",
            .. GetGrantCommands("jarvis@pbs!jarvis", [Required[0].Privilege, Required[1].Privilege]),
        ];

    /// <summary>A token has only the privileges that its user also has, so each role is granted to both.</summary>
    public static IReadOnlyList<string> GetGrantCommands(string tokenId, IReadOnlyList<PbsMissingPrivilege> missing) =>
        [
            .. (
                from privilege in missing
                join required in Required on privilege.Privilege equals required.Privilege.Privilege
                from authId in (string[])[tokenId.Split('!')[0], tokenId]
                select $"proxmox-backup-manager acl update {Quote(privilege.Path)} {required.Role} --auth-id {Quote(authId)}"
            ).Distinct(StringComparer.Ordinal),
        ];

    public static string GetPath(string datastore, string ns) => $"{DatastorePath}/{datastore}/{ns}".TrimEnd('/');

    /// <summary>The nearest listed path decides. A parent's privilege applies only if it propagates.</summary>
    public bool Has(string path, string privilege)
    {
        for (var current = path; ; current = current[..Math.Max(1, current.LastIndexOf('/'))])
        {
            if (byPath.TryGetValue(current, out var granted))
            {
                return granted.TryGetValue(privilege, out var propagates) && (propagates || current == path);
            }

            if (current == "/")
            {
                return false;
            }
        }
    }

    /// <summary>A datastore privilege is reported for the visible datastores that lack it.</summary>
    public IReadOnlyList<PbsMissingPrivilege> FindMissing(IReadOnlyList<string> datastores)
    {
        List<PbsMissingPrivilege> missing = [];
        foreach (var (required, _) in Required)
        {
            var paths =
                required.Path == DatastorePath && datastores.Count > 0
                    ? datastores.Select(name => GetPath(name, "")).ToList()
                    : [required.Path];
            var lacking = paths.FindAll(path => !Has(path, required.Privilege));
            if (lacking.Count == paths.Count)
            {
                missing.Add(required);
            }
            else
            {
                missing.AddRange(lacking.Select(path => required with { Path = path }));
            }
        }

        return missing;
    }

    private static string Quote(string word) =>
        PlainWord().IsMatch(word) ? word : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    [GeneratedRegex(@"\A[A-Za-z0-9_./@-]+\z")]
    private static partial Regex PlainWord();
}
