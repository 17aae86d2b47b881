using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.FormOptions;

/// <summary>Privileges of which the token needs at least one.</summary>
/// <param name="Path">The permission path.</param>
/// <param name="AnyOf">The privileges.</param>
internal sealed record PrivilegeRequirement(string Path, IReadOnlyList<string> AnyOf)
{
    /// <summary>Whether any path below <see cref="Path"/> suffices, because the user has yet to choose one.</summary>
    public bool AnywhereBelow { get; init; }

    /// <summary>A requirement that Proxmox accepts instead.</summary>
    public PrivilegeRequirement? Alternative { get; init; }
}

/// <summary>Everything that a tool requires.</summary>
internal sealed record ActionRequirements(string Tool, IReadOnlyList<PrivilegeRequirement> All);

/// <summary>Applies the privileges that tools declare to one guest or node.</summary>
internal static class ActionPrivileges
{
    private const string AnyPathBelow = "/*";

    public static IReadOnlyList<ActionRequirements> ForGuest(int vmid, bool isVm, int majorVersion)
    {
        var kind = isVm ? GuestKinds.Vm : GuestKinds.Container;
        return List(
            tool =>
                (tool.HasGuestParameter || tool.Privileges.Any(needed => needed.Path is AclPaths.Guest))
                && tool.Privileges.All(needed => needed.For.HasFlag(kind)),
            path => path is AclPaths.Guest ? $"/vms/{PlanText.FormatNumber(vmid)}" : path,
            majorVersion
        );
    }

    public static IReadOnlyList<ActionRequirements> ForNode(string node, int majorVersion) =>
        List(
            tool => !tool.HasGuestParameter,
            path =>
                path switch
                {
                    AclPaths.Node => $"/nodes/{node}",
                    AclPaths.Guest => AclPaths.AnyGuest,
                    _ => path,
                },
            majorVersion
        );

    /// <summary>Returns what one call needs. Without a guest or node, the privilege on any guest or node is enough.</summary>
    public static ActionRequirements ForCall(string tool, int? vmid, string? node, NodeView? nodeView) =>
        Create(
            tool,
            path =>
                path switch
                {
                    AclPaths.Guest => vmid is { } id ? $"/vms/{PlanText.FormatNumber(id)}" : AclPaths.AnyGuest,
                    AclPaths.Node => $"/nodes/{node ?? "*"}",
                    _ => path,
                },
            GetMajorVersion(nodeView)
        );

    /// <summary>Returns null for an unknown version. Only what every version needs is then required.</summary>
    private static int? GetMajorVersion(NodeView? node) => PrivilegeCatalog.ParseMajorVersion(node?.Version);

    private static ActionRequirements Create(string tool, Func<string, string> resolvePath, int? majorVersion) =>
        new(
            tool,
            [
                .. ToolFacts
                    .Get(tool)
                    .Privileges.Where(needed =>
                        (majorVersion ?? 0) >= needed.MinVersion && (majorVersion ?? int.MaxValue) <= needed.MaxVersion
                    )
                    .SelectMany(needed => Expand(needed, resolvePath)),
            ]
        );

    private static List<ActionRequirements> List(
        Func<ToolFacts, bool> isInMenu,
        Func<string, string> resolvePath,
        int majorVersion
    ) =>
        [
            .. ToolFacts
                .All.Where(tool => tool.Value.Privileges.Count > 0 && isInMenu(tool.Value))
                .OrderBy(tool => tool.Key, StringComparer.Ordinal)
                .Select(tool => Create(tool.Key, resolvePath, majorVersion)),
        ];

    private static IEnumerable<PrivilegeRequirement> Expand(
        NeedsPrivilegesAttribute needed,
        Func<string, string> resolvePath
    )
    {
        var alternative = needed.Or is null ? null : Create(resolvePath(needed.OrPath ?? needed.Path), [needed.Or]);
        IEnumerable<IReadOnlyList<string>> groups = needed.AnyOf ? [needed.Privileges] : needed.Privileges.Chunk(1);
        return groups.Select(group => Create(resolvePath(needed.Path), group) with { Alternative = alternative });
    }

    private static PrivilegeRequirement Create(string path, IReadOnlyList<string> anyOf) =>
        path.EndsWith(AnyPathBelow, StringComparison.Ordinal)
            ? new(path[..^AnyPathBelow.Length], anyOf) { AnywhereBelow = true }
            : new(path, anyOf);
}
