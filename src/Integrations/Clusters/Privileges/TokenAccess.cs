namespace Jarvis.Integrations.Clusters;

/// <summary>How much of "Monitor and manage" a token has.</summary>
/// <param name="Level"><c>monitor</c> if it cannot change anything, <c>manage</c> if it has all of it, otherwise <c>partial</c>.</param>
/// <param name="MissingToManage">The privileges of "Monitor and manage" that it does not have everywhere.</param>
/// <param name="ManageCommands">The commands that grant them; empty if none is missing.</param>
public sealed record TokenAccess(
    string Level,
    IReadOnlyList<string> MissingToManage,
    IReadOnlyList<string> ManageCommands
)
{
    private const string Partial = "partial";

    /// <param name="permissions">The answer of <c>/access/permissions</c>.</param>
    /// <param name="version">The Proxmox VE version.</param>
    /// <param name="tokenId">The token that the permissions belong to.</param>
    internal static TokenAccess From(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string version,
        string tokenId
    )
    {
        var major = PrivilegeCatalog.ParseMajorVersion(version) ?? 7;
        var root = permissions.GetValueOrDefault("/");
        List<string> missing =
        [
            .. PrivilegeCatalog.GetManagePrivileges(major).Where(p => root?.GetValueOrDefault(p) is not true),
        ];
        if (missing.TrueForAll(PrivilegeCatalog.WasAddedLater))
        {
            return new(PrivilegeCatalog.Manage, [], []);
        }

        var isReadOnly = FindWritePrivileges(permissions).Count == 0;
        return new(
            isReadOnly ? PrivilegeCatalog.Monitor : Partial,
            missing,
            PrivilegeCatalog.GrantManage(major, tokenId)
        );
    }

    /// <summary>Returns the privileges, on any path, that allow more than reading.</summary>
    internal static List<string> FindWritePrivileges(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions
    ) =>
        [
            .. permissions
                .Values.SelectMany(granted => granted.Keys)
                .Where(p => p != "Sys.Syslog" && !p.EndsWith(".Audit", StringComparison.Ordinal))
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    internal string Describe() =>
        Level switch
        {
            PrivilegeCatalog.Monitor => "monitor only",
            PrivilegeCatalog.Manage => "monitor and manage",
            _ => $"to manage everything it lacks {string.Join(", ", MissingToManage)} on /",
        };
}
