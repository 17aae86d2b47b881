using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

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
    /// <summary>The steps that call a tool.</summary>
    [JsonIgnore]
    public IReadOnlyList<RunbookCall> Calls =>
        [.. Steps.Index().Where(step => step.Item.Tool is not null).Select(ToCall)];

    /// <summary>The time that the waits after the last call add up to.</summary>
    [JsonIgnore]
    public TimeSpan FinalWait => GetWaitBefore(Steps.Count);

    /// <summary>Converts a duration that <see cref="RunbookParser"/> has accepted, such as <c>90s</c> or <c>1h30m</c>.</summary>
    public static TimeSpan ParseDuration(string text) =>
        TimeSpan.FromSeconds((double)DurationText.ParseSeconds(text)!.Value);

    private RunbookCall ToCall((int Index, RunbookStep Item) step) =>
        new(step.Item.Tool!, step.Item.Args, GetWaitBefore(step.Index));

    private TimeSpan GetWaitBefore(int index) =>
        Steps
            .Take(index)
            .Reverse()
            .TakeWhile(step => step.Wait is not null)
            .Aggregate(TimeSpan.Zero, (sum, step) => sum + ParseDuration(step.Wait!));
}

internal sealed record RunbookTrigger(
    string Alert,
    string? Severity,
    string? For,
    string? Check,
    RunbookSelector? Selector,
    string? App = null
)
{
    /// <summary>Returns the alert's app that has the trigger's name or, without a name, its latest app.</summary>
    public AlertedApp? FindApp(RunbookContext context) =>
        AlertKinds.IsApp(context.Kind)
            ? context
                .GetAlertFacts<AppAlertFacts>()
                ?.Apps.FirstOrDefault(app => App is null || app.Name.Equals(App, StringComparison.OrdinalIgnoreCase))
            : null;

    public bool Matches(RunbookContext context) =>
        context.Kind == Alert
        && !(Severity is "critical" && context.Severity is AlertSeverity.Warning)
        && MatchesCheck(context)
        && (App is null || context.Severity is null || FindApp(context) is not null)
        && Selector?.Matches(context) is not false;

    // A manual run has no alert, and so no severity.
    private bool MatchesCheck(RunbookContext context) =>
        Check is null
        || context.Severity is null
        || context
            .GetAlertFacts<ServiceCheckFacts>()
            ?.Checks.SelectMany(check => (check.FormerNames ?? []).Append(check.Name))
            .Contains(Check, StringComparer.OrdinalIgnoreCase)
            is true;
}

/// <summary>A target is selected if it matches an entry of every list that is given.</summary>
internal sealed record RunbookSelector(
    IReadOnlyList<string>? Clusters,
    IReadOnlyList<string>? Nodes,
    IReadOnlyList<JsonElement>? Guests,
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
        && (
            Guests is null
            || context.Guest is { } guest && Guests.Any(entry => IsGuest(entry.ToString(), guest.Vmid, guest.Name))
        )
        && (Tags is null || Tags.Any(context.Tags.Contains))
        && (Type is null || context.Guest?.Type == (Type is "vm" ? GuestType.Vm : GuestType.Container));

    /// <summary>Whether the text is the guest's VMID or, in any case, its name.</summary>
    public static bool IsGuest(string text, int vmid, string name) =>
        text.All(char.IsAsciiDigit)
            ? text == vmid.ToString(CultureInfo.InvariantCulture)
            : text.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static bool Includes(IReadOnlyList<string>? list, string? value) =>
        list is null || value is not null && list.Contains(value);
}

/// <summary>An entry of <c>steps</c>: a tool with its arguments, or a wait.</summary>
internal sealed record RunbookStep(string? Tool, JsonObject? Args, string? Wait = null);

/// <summary>A step that calls a tool, and the time to wait before it.</summary>
internal sealed record RunbookCall(string Tool, JsonObject? Args, TimeSpan Wait);

internal sealed record RunbookVerification(string? Timeout, IReadOnlyList<RunbookCondition>? Conditions);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(RunbookDefinition))]
internal sealed partial class RunbookDefinitionJson : JsonSerializerContext;
