using Jarvis.Integrations.Clusters;
using Permissions = System.Collections.Generic.IReadOnlyDictionary<
    string,
    System.Collections.Generic.IReadOnlyDictionary<string, bool>
>;

namespace Jarvis.Operations.FormOptions;

/// <summary>Compares the requirements of tools with the permissions of the API token.</summary>
internal static class DeniedActionFinder
{
    private const string StoragePrefix = "/storage/";

    private static readonly string[] StoragePrivileges =
    [
        "Datastore.Allocate",
        "Datastore.AllocateSpace",
        "Datastore.AllocateTemplate",
        "Datastore.Audit",
    ];

    public static DeniedActions Find(
        IEnumerable<ActionRequirements> actions,
        Permissions permissions,
        string tokenId
    ) => new([.. actions.Select(action => Check(action, permissions, tokenId)).OfType<DeniedAction>()]);

    /// <summary>Returns null if the token has everything that the action needs.</summary>
    public static DeniedAction? Check(ActionRequirements action, Permissions permissions, string tokenId)
    {
        var missing = action
            .All.Where(requirement => !IsMet(requirement, permissions))
            .SelectMany(requirement => requirement.AnyOf.Select(p => new MissingPrivilege(p, requirement.Path)))
            .ToList();
        if (missing.Count == 0)
        {
            return null;
        }

        var privileges = missing.ConvertAll(m => m.Privilege);
        var lacks = missing
            .GroupBy(m => m.Path, m => m.Privilege, StringComparer.Ordinal)
            .Select(group => $"{string.Join(", ", group)} on {group.Key}");
        var managed = PrivilegeCatalog.GetManagePrivileges();
        var riskyRoles = privileges
            .Where(p => p == "Sys.Modify" || !managed.Contains(p, StringComparer.Ordinal))
            .Select(PrivilegeCatalog.FindOptionalRole)
            .OfType<OptionalRole>()
            .ToList();
        var commands = missing switch
        {
            [var only]
                when only.Path.StartsWith(StoragePrefix, StringComparison.Ordinal)
                    && PveumCommands.IsOwnUser(tokenId) => GrantOnStorage(only, permissions, tokenId),
            [_] when riskyRoles is [var role] => role.GetRepairCommands(tokenId),
            _ => PveumCommands.RepairRole($"Jarvis-{action.Tool}", privileges, tokenId),
        };
        return new(
            action.Tool,
            missing,
            $"The API token {tokenId} lacks {string.Join("; ", lacks)}."
                + string.Concat(riskyRoles.Select(role => $" {role.Risk}")),
            commands
        );
    }

    /// <summary>A role on the storage replaces the inherited ones there, so it repeats what the token has now.</summary>
    private static IReadOnlyList<string> GrantOnStorage(
        MissingPrivilege missing,
        Permissions permissions,
        string tokenId
    )
    {
        var privileges = StoragePrivileges.Where(privilege =>
            privilege == missing.Privilege || PermissionEvaluator.HasPrivilege(permissions, missing.Path, privilege)
        );
        var role = $"JarvisStorage-{missing.Path[StoragePrefix.Length..]}";
        return PveumCommands.RepairRole(role, [.. privileges], tokenId, missing.Path);
    }

    private static bool IsMet(PrivilegeRequirement requirement, Permissions permissions) =>
        requirement.AnyOf.Any(privilege =>
            PermissionEvaluator.HasPrivilege(permissions, requirement.Path, privilege)
            || (requirement.AnywhereBelow && HasBelow(permissions, requirement.Path, privilege))
        ) || (requirement.Alternative is { } alternative && IsMet(alternative, permissions));

    private static bool HasBelow(Permissions permissions, string path, string privilege) =>
        permissions.Any(p => p.Key.StartsWith($"{path}/", StringComparison.Ordinal) && p.Value.ContainsKey(privilege));
}
