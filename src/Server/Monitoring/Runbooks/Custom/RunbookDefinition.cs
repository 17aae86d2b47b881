using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Runbooks.Custom;

/// <summary>The content of a custom runbook. <see cref="RunbookSchema"/> describes each field.</summary>
internal sealed record RunbookDefinition(
    string Name,
    string? Description,
    RunbookTrigger Trigger,
    IReadOnlyList<RunbookCondition>? Conditions,
    IReadOnlyList<RunbookStep> Steps,
    RunbookVerification? Verify,
    string? Approval,
    string? Cooldown
)
{
    /// <summary>Converts a duration that the schema allows, such as <c>90s</c>, <c>5m</c> or <c>2h</c>.</summary>
    public static TimeSpan ParseDuration(string text)
    {
        var amount = int.Parse(text[..^1], CultureInfo.InvariantCulture);
        return text[^1] switch
        {
            's' => TimeSpan.FromSeconds(amount),
            'm' => TimeSpan.FromMinutes(amount),
            _ => TimeSpan.FromHours(amount),
        };
    }
}

internal sealed record RunbookTrigger(string Alert, string? Severity, string? For, RunbookSelector? Selector)
{
    public bool Matches(RunbookContext context) =>
        context.Kind == Alert
        && !(Severity is "critical" && context.Severity is AlertSeverity.Warning)
        && Selector?.Matches(context) is not false;
}

/// <summary>A target is selected if it matches an entry of every list that is given.</summary>
internal sealed record RunbookSelector(
    IReadOnlyList<string>? Clusters,
    IReadOnlyList<string>? Nodes,
    IReadOnlyList<int>? Guests,
    IReadOnlyList<string>? Tags,
    IReadOnlyList<string>? Pools,
    IReadOnlyList<string>? Storages,
    string? Type
)
{
    public bool Matches(RunbookContext context) =>
        Includes(Clusters, context.Snapshot.View.Key)
        && Includes(Nodes, context.NodeName)
        && Includes(Pools, context.Guest?.Pool)
        && Includes(Storages, context.Storage?.Name)
        && (Guests is null || context.Guest is { } guest && Guests.Contains(guest.Vmid))
        && (Tags is null || Tags.Any(context.Tags.Contains))
        && (Type is null || context.Guest?.Type == (Type is "vm" ? GuestType.Vm : GuestType.Container));

    private static bool Includes(IReadOnlyList<string>? list, string? value) =>
        list is null || value is not null && list.Contains(value);
}

internal sealed record RunbookStep(string Tool, JsonObject? Args);

internal sealed record RunbookVerification(string? Timeout, IReadOnlyList<RunbookCondition>? Conditions);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunbookDefinition))]
internal sealed partial class RunbookDefinitionJson : JsonSerializerContext;
