using System.Globalization;
using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>The guests that an action applies to at this moment.</summary>
internal sealed record ActionGuests(LiveCluster Cluster, IReadOnlyList<GuestView> Guests);

/// <summary>A scheduled tool call, and the properties of it that decide what its runs wait for.</summary>
internal sealed class ScheduledAction(string tool, string arguments)
{
    public const string SnapshotTool = "create_scheduled_snapshot";

    private readonly JsonElement _arguments = JsonElement.Parse(arguments);

    public string Tool => tool;

    public string Arguments => arguments;

    public ToolFacts Facts => ToolFacts.Get(tool);

    public bool HasSelector => GetArgument("selector") is not null;

    /// <summary>The steps of a job. Empty for other actions.</summary>
    public IReadOnlyList<ScheduledAction> Steps =>
        field ??=
            tool is JobTools.RunTool && _arguments.TryGetProperty("steps", out var steps)
                ?
                [
                    .. steps
                        .EnumerateArray()
                        .Select(step => new ScheduledAction(GetText(step, "tool")!, GetText(step, "args")!)),
                ]
                : [];

    public bool IsSnapshot => tool is SnapshotTool;

    public bool IsBackup => tool is "backup_guest" || (tool is "bulk_guests" && GetArgument("action") is "backup");

    public bool IsDrill => tool is "test_restore";

    public bool IsUpdate => tool is "safe_update_guest";

    public bool IsPowerAction => Facts.Has(ToolTraits.ChangesGuestPower) || (tool is "bulk_guests" && !IsBackup);

    /// <summary>
    /// How long a run waits for other work. A late backup is still useful, but a reboot at noon is not.
    /// </summary>
    public TimeSpan MaxWait
    {
        get
        {
            var keepsGuestsRunning = IsSnapshot || IsDrill || (IsBackup && GetArgument("mode") is null or "snapshot");
            return TimeSpan.FromHours(keepsGuestsRunning ? 24 : 4);
        }
    }

    /// <summary>Returns an argument as text, or null if it is not set.</summary>
    public string? GetArgument(string name) => GetText(_arguments, name);

    /// <summary>Returns the items of a list argument, or the one value of another argument.</summary>
    public IEnumerable<string> GetArguments(string name)
    {
        if (GetArgument(name) is not { } text)
        {
            return [];
        }

        var value = _arguments.GetProperty(name);
        return value.ValueKind is JsonValueKind.Array ? value.EnumerateArray().Select(item => item.ToString()) : [text];
    }

    public bool IsTrue(string name) => GetArgument(name) == bool.TrueString;

    /// <summary>
    /// Finds the guests within the ambient scope. Null if there are none, or the arguments are invalid.
    /// </summary>
    public ActionGuests? FindGuests(TargetResolver resolver) =>
        resolver
            .GetClusters(null)
            .Where(cluster => GetArgument("cluster") is not { } key || cluster.Key == key)
            .Select(cluster => new ActionGuests(cluster, FindGuests(resolver, cluster)))
            .FirstOrDefault(found => found.Guests.Count > 0);

    private List<GuestView> FindGuests(TargetResolver resolver, LiveCluster cluster)
    {
        if (Steps.Count > 0)
        {
            var inCluster = Steps.Where(step => (step.GetArgument("cluster") ?? cluster.Key) == cluster.Key);
            return
            [
                .. inCluster.SelectMany(step => step.FindGuests(resolver, cluster)).DistinctBy(guest => guest.Vmid),
            ];
        }

        if (ReadSelector() is not { } selector)
        {
            var node = GetArgument("node");
            return Facts.Has(ToolTraits.AffectsAllGuests)
                ? [.. cluster.Current.View.Guests.Where(g => !g.Missing && (node is null || g.Node == node))]
                : [];
        }

        try
        {
            return ClusterKey.TryParse(cluster.Key, out var key)
                ? [.. SelectedGuests.Find(resolver, selector, BulkOrder.Number, key).Guests.Where(g => !g.Template)]
                : [];
        }
        catch (WrongStateException)
        {
            // The gate reports why nothing matches.
            return [];
        }
    }

    private GuestSelector? ReadSelector()
    {
        if (GetArgument("guest") is { } guest)
        {
            return new(Names: [.. ParseGuests([guest])]);
        }

        if (!_arguments.TryGetProperty("selector", out var selector) || selector.ValueKind is not JsonValueKind.Object)
        {
            return null;
        }

        var hasNames = selector.TryGetProperty("names", out var names) && names.ValueKind is JsonValueKind.Array;
        return new(
            NodeName.TryParse(GetText(selector, "node") ?? "", out var node) ? node : null,
            GetText(selector, "tag"),
            GetText(selector, "pool"),
            hasNames ? [.. ParseGuests(names.EnumerateArray().Select(name => name.ToString()))] : null
        );
    }

    private static IEnumerable<GuestRef> ParseGuests(IEnumerable<string> texts)
    {
        foreach (var text in texts)
        {
            if (long.TryParse(text, CultureInfo.InvariantCulture, out var number) && VmId.TryCreate(number, out var id))
            {
                yield return GuestRef.Of(id);
            }
            else if (GuestRef.TryParse(text, out var name))
            {
                yield return name;
            }
        }
    }

    private static string? GetText(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) && value.ValueKind is not JsonValueKind.Null
            ? value.ToString()
            : null;
}
