using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>Matches targets of one kind by ID, name, tag or pool. All given criteria must match.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record TargetRule
{
    /// <summary>The tag that protects a guest without any rule.</summary>
    public const string ProtectedTag = "jarvis-protected";

    public required Kind Kind { get; init; }
    public string? Cluster { get; init; }
    public string? Id { get; init; }
    public string? Name { get; init; }
    public string? Tag { get; init; }
    public string? Pool { get; init; }

    /// <summary>The reason shown to a caller whose call is refused.</summary>
    public string Why
    {
        get;
        init => field = value ?? DefaultReason;
    } = DefaultReason;

    private const string DefaultReason = "it is listed as protected in the configuration";

    public bool Fits(TargetState state) =>
        Kind == state.Target.Kind
        && this is not { Id: null, Name: null, Tag: null, Pool: null }
        && (Cluster is null || Cluster == state.Target.Cluster)
        && (Id is null || Id == state.Target.Id)
        && (Name is null || string.Equals(Name, state.Name, StringComparison.OrdinalIgnoreCase))
        && (Tag is null || state.Tags.Contains(Tag, StringComparer.OrdinalIgnoreCase))
        && (Pool is null || Pool == state.Pool);
}

/// <summary>Protected targets can be read and started, but never stopped, changed or removed.</summary>
internal sealed class ProtectedTargets(IReadOnlyList<TargetRule> rules)
{
    public const string Tag = TargetRule.ProtectedTag;

    /// <summary>Returns the reason why the effect on this target is not allowed, or null.</summary>
    public string? GetRefusalReason(Touched touched)
    {
        if (touched.Effect <= Effect.Adds)
        {
            return null;
        }

        if (GetProtectionReason(touched.State) is { } reason)
        {
            return $"{GetName(touched.State)} is protected: {reason}.";
        }

        if (touched.Effect < Effect.Interrupts)
        {
            return null;
        }

        foreach (var dependent in touched.State.Holds)
        {
            if (GetProtectionReason(dependent) is { } dependentReason)
            {
                return $"{GetName(touched.State)} affects {GetName(dependent)}, which is protected: {dependentReason}.";
            }
        }

        return null;
    }

    /// <summary>Returns the clause that explains why the target itself is protected, or null.</summary>
    public string? GetProtectionReason(TargetState state)
    {
        foreach (var rule in rules)
        {
            if (rule.Fits(state))
            {
                return rule.Why;
            }
        }

        return state.Tags.Contains(Tag, StringComparer.OrdinalIgnoreCase) ? $"it has the tag {Tag}" : null;
    }

    internal static string Label(TargetState state)
    {
        var target = state.Target;
        if (state.Name.Length == 0 || state.Name == target.Id)
        {
            return target.ToString();
        }

        var resource = target with { Cluster = "" };
        var label = $"{resource} ({PlainText.Shown(state.Name, 100)})";
        return target.Cluster.Length == 0 ? label : $"{label} in {target.Cluster}";
    }

    /// <summary>Names a target for users, with its cluster. A guest is "web (101) in lab".</summary>
    internal static string Describe(TargetState state) =>
        IsNamedGuest(state) ? $"{GetName(state)} in {state.Target.Cluster}" : Label(state);

    internal static string GetName(TargetState state) =>
        IsNamedGuest(state) ? $"{PlainText.Shown(state.Name, 100)} ({state.Target.Id})" : Label(state);

    private static bool IsNamedGuest(TargetState state) => state.Target.Kind is Kind.Guest && state.Name.Length > 0;
}
