using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Checks an edit against the guest's other settings and against its node.</summary>
internal static class GuestEditChecker
{
    private static readonly string[] CpuKeys = ["cores", "sockets", "cpu", "kvm", "arch"];

    /// <summary>Returns the settings of a request to Proxmox, with null for those that it deletes.</summary>
    public static Dictionary<string, string?> ToChanges(IReadOnlyDictionary<string, string> request)
    {
        var changes = request
            .Where(setting => setting.Key != "delete")
            .ToDictionary(setting => setting.Key, string? (setting) => setting.Value);
        foreach (var key in request.GetValueOrDefault("delete")?.Split(',') ?? [])
        {
            changes[key] = null;
        }

        return changes;
    }

    /// <summary>Returns the warnings for an edit. A requirement that was unmet before it is not reported.</summary>
    /// <exception cref="WrongStateException">The edit contradicts another setting.</exception>
    public static async Task<IReadOnlyList<PlanWarning>> CheckAsync(
        NodeFactsReader nodes,
        string node,
        GuestNeeds guest,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        var conflicts = SettingConflicts.Check(guest, changes);
        var changesCpu = changes.Keys.Intersect(CpuKeys).Any();
        var untouched = guest.Settings.Keys.Except(changes.Keys).Except(changesCpu ? CpuKeys : []);
        var before = guest.Without(untouched) with { IncludesCpu = changesCpu };
        var after = before.With(changes);
        var facts = await nodes.ReadAsync(node, [after], cancellationToken);
        var known = GuestRequirements.Check(before, facts).Select(unmet => unmet.Reason);
        return
        [
            .. conflicts,
            .. GuestRequirements
                .Check(after, facts)
                .ExceptBy(known, unmet => unmet.Reason)
                .Select(unmet => unmet.Describe("The guest", node)),
        ];
    }
}
