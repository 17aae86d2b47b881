using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Evaluates a token's privileges. The server omits what a token cannot see, so empty lists prove nothing.</summary>
internal sealed partial class PbsPrivileges(IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> byPath)
{
    public const string Audit = "Datastore.Audit";
    private const string DatastorePath = "/datastore";
    private const string RemotePath = "/remote";

    private static readonly Requirement DatastoreAudit = new(
        Audit,
        DatastorePath,
        "list datastores, snapshots and jobs",
        "DatastoreAudit"
    );
    private static readonly Requirement RemoteAudit = new(
        "Remote.Audit",
        RemotePath,
        "list sync jobs that use a remote",
        "RemoteAudit"
    );

    /// <summary>The privileges that Jarvis uses.</summary>
    private static readonly Requirement[] Required =
    [
        DatastoreAudit,
        RemoteAudit,
        new("Datastore.Verify", DatastorePath, "run verify jobs", "DatastoreReader"),
        new("Datastore.Modify", DatastorePath, "run prune, sync and garbage collection jobs", "DatastoreAdmin"),
        new("Datastore.Backup", DatastorePath, "run sync jobs", "DatastoreAdmin"),
        new("Remote.Read", RemotePath, "run sync jobs that pull from a remote", "RemoteSyncOperator"),
    ];

    /// <summary>The privileges that are reported as missing only if a job needs them.</summary>
    private static readonly Requirement[] RequiredByJobs =
    [
        new("Datastore.Prune", DatastorePath, "run sync jobs that remove vanished snapshots", "DatastoreAdmin"),
        new("Remote.DatastoreBackup", RemotePath, "run sync jobs that push to a remote", "RemoteSyncPushOperator"),
        new(
            "Remote.DatastorePrune",
            RemotePath,
            "run push jobs that remove vanished snapshots",
            "RemoteDatastorePowerUser"
        ),
    ];

    private static readonly FrozenDictionary<string, Requirement> ByPrivilege = Required
        .Concat(RequiredByJobs)
        .ToFrozenDictionary(requirement => requirement.Privilege, StringComparer.Ordinal);

    /// <summary>The commands that create a read-only token.</summary>
    public static IReadOnlyList<string> SetupCommands =>
        [
            "proxmox-backup-manager user create jarvis@pbs",
            "proxmox-backup-manager user generate-token jarvis@pbs jarvis",
            .. GetGrantCommands("jarvis@pbs!jarvis", [DatastoreAudit.MissingOnTop, RemoteAudit.MissingOnTop]),
        ];

    /// <summary>A token has only the privileges that its user also has, so each role is granted to both.</summary>
    public static IReadOnlyList<string> GetGrantCommands(string tokenId, IReadOnlyList<PbsMissingPrivilege> missing)
    {
        string[] authIds = [tokenId.Split('!')[0], tokenId];
        var commands =
            from privilege in missing
            let role = ByPrivilege[privilege.Privilege].Role
            from authId in authIds
            select $"proxmox-backup-manager acl update {Quote(privilege.Path)} {role} --auth-id {Quote(authId)}";
        return [.. commands.Distinct(StringComparer.Ordinal)];
    }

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

    /// <summary>Whether the token has a datastore privilege on the datastore or on one of its namespaces.</summary>
    public bool CanSee(string datastore)
    {
        var root = GetPath(datastore, "");
        return byPath
            .Keys.Where(path => path.StartsWith($"{root}/", StringComparison.Ordinal))
            .Append(root)
            .Any(path => Has(path, Audit) || Has(path, "Datastore.Backup"));
    }

    /// <summary>Returns the privileges that the token lacks to run a job, each on the path that the server checks.</summary>
    public IEnumerable<PbsMissingPrivilege> FindLacking(PbsJobType type, PbsJobRow job) =>
        from needed in GetNeeded(type, job)
        where !Has(needed.Path, needed.Privilege)
        select ByPrivilege[needed.Privilege].MissingOn(needed.Path);

    /// <summary>
    /// Returns what <see cref="FindMissing"/> leaves out for a job. A role on a deeper path replaces the inherited ones,
    /// so the privilege is reported on the top path if the token has its roles there.
    /// </summary>
    public IEnumerable<PbsMissingPrivilege> FindMissingToRun(PbsJobType type, PbsJobRow job)
    {
        foreach (var lacking in FindLacking(type, job))
        {
            var required = ByPrivilege[lacking.Privilege];
            if (!RequiredByJobs.Contains(required))
            {
                continue;
            }

            var top = required.TopPath;
            var hasRolesOnTop = Has(top, top == RemotePath ? RemoteAudit.Privilege : Audit);
            yield return hasRolesOnTop && !Has(top, required.Privilege) ? required.MissingOnTop : lacking;
        }
    }

    /// <summary>A datastore privilege is reported for the visible datastores that lack it.</summary>
    public IReadOnlyList<PbsMissingPrivilege> FindMissing(IReadOnlyList<string> datastores)
    {
        List<PbsMissingPrivilege> missing = [];
        foreach (var required in Required)
        {
            var paths =
                required.TopPath == DatastorePath && datastores.Count > 0
                    ? datastores.Select(name => GetPath(name, "")).ToList()
                    : [required.TopPath];
            var lacking = paths.FindAll(path => !Has(path, required.Privilege));
            if (lacking.Count == paths.Count)
            {
                missing.Add(required.MissingOnTop);
            }
            else
            {
                missing.AddRange(lacking.Select(required.MissingOn));
            }
        }

        return missing;
    }

    /// <summary>A sync job of another owner also needs Datastore.Modify, which is left to the server to check.</summary>
    private static List<(string Privilege, string Path)> GetNeeded(PbsJobType type, PbsJobRow job)
    {
        var local = GetPath(job.Store, job.Ns ?? "");
        if (type is not PbsJobType.Sync)
        {
            return [(type is PbsJobType.Verify ? "Datastore.Verify" : "Datastore.Modify", local)];
        }

        var remote = $"{RemotePath}/{job.Remote}/{job.RemoteStore}";
        if (job.SyncDirection is "push")
        {
            var target = $"{remote}/{job.RemoteNs}".TrimEnd('/');
            return job.RemoveVanished
                ? [("Remote.DatastoreBackup", target), ("Remote.DatastorePrune", target)]
                : [("Remote.DatastoreBackup", target)];
        }

        List<(string Privilege, string Path)> needed = [("Datastore.Backup", local)];
        if (job.RemoveVanished)
        {
            needed.Add(("Datastore.Prune", local));
        }

        if (job.Remote is not null)
        {
            needed.Add(("Remote.Read", remote));
        }

        return needed;
    }

    private static string Quote(string word) =>
        PlainWord().IsMatch(word) ? word : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    [GeneratedRegex(@"\A[A-Za-z0-9_./@-]+\z")]
    private static partial Regex PlainWord();

    /// <summary>A privilege, with the smallest built-in role that has it.</summary>
    private sealed record Requirement(string Privilege, string TopPath, string Purpose, string Role)
    {
        public PbsMissingPrivilege MissingOnTop => MissingOn(TopPath);

        public PbsMissingPrivilege MissingOn(string path) => new(Privilege, path, Purpose);
    }
}
