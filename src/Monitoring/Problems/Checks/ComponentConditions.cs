using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The disk or pool that an alert is about. An alert of data formats 1 to 5 can have several.</summary>
internal sealed partial record ComponentFacts(IReadOnlyList<ComponentState> Components)
{
    /// <summary>Whether a log line names any disk, SATA port or pool.</summary>
    public static bool NamesComponent(string line) => DeviceNames.NamesDisk(line) || PortOrPool().IsMatch(line);

    /// <summary>Whether a log line names one of the pools, or one of the disks that have the problem.</summary>
    public bool IsAbout(string line) =>
        DeviceNames.NamesDisk(line) || line.Contains("vdev=", StringComparison.Ordinal)
            ? DiskNames.IsNamed(line, [.. Components.SelectMany(c => c.Devices ?? [Path.GetFileName(c.Id)])])
            : DiskNames.IsNamed(line, [.. Components.Select(component => component.Id)]);

    [GeneratedRegex(@"\bata\d|pool|vdev=|/dev/", RegexOptions.IgnoreCase)]
    private static partial Regex PortOrPool();
}

internal sealed record ComponentState(string Name, string State)
{
    /// <summary>The pool's name or the disk's path.</summary>
    [JsonIgnore]
    public string Id => Name.Split(' ')[0];

    public IReadOnlyList<string>? Devices { get; init; }
    public IReadOnlyList<string>? FailedIds { get; init; }
    public string? Cause { get; init; }
    public string? Advice { get; init; }
}

/// <summary>Creates a condition for each unhealthy disk or pool of a node.</summary>
internal static class ComponentConditions
{
    public static IReadOnlyList<AlertCondition> Create(
        string kind,
        string node,
        string componentType,
        IReadOnlyList<ComponentHealth> components,
        IReadOnlyList<AlertCondition> previous
    )
    {
        var earlier = previous.Where(condition => condition.Node == node).ToList();
        var bad = components
            .Select(component => ToProblem(component, earlier))
            .Where(problem => problem.State is not null)
            .OrderBy(problem => problem.IsWarning)
            .ToList();
        return bad.ConvertAll(problem =>
            CreateCondition(kind, node, componentType, problem.State!, problem.IsWarning) with
            {
                Item = GetItem(problem.State!),
            }
        );

        // A disk's path can change at a boot. Its serial number does not, but enclosures repeat one for all their disks.
        string GetItem(ComponentState state) =>
            kind is AlertKinds.DiskHealth
            && state.FailedIds is [var serial]
            && bad.Count(other => other.State!.FailedIds?.Contains(serial) is true) == 1
                ? serial
                : state.Id;
    }

    private static AlertCondition CreateCondition(
        string kind,
        string node,
        string componentType,
        ComponentState state,
        bool isWarning
    )
    {
        Evidence?[] evidence =
        [
            new(state.Name, state.State),
            state.Cause is { Length: > 0 } cause ? Evidence.ForCause(cause) : null,
            state.Advice is { Length: > 0 } advice ? Evidence.ForAdvice(advice) : null,
        ];
        return new(
            kind,
            ResourceRef.Node(node),
            node,
            node,
            isWarning ? AlertSeverity.Warning : AlertSeverity.Critical,
            $"{node}: {componentType} {state.Name} is unhealthy ({state.State}).",
            [.. evidence.OfType<Evidence>()]
        )
        {
            Facts = AlertFacts.Write(new ComponentFacts([state])),
            CauseKeys = state.FailedIds is [_, ..] ids ? ids : [state.Id],
        };
    }

    /// <summary>A component that cannot be checked now keeps the problem that it had.</summary>
    private static (ComponentState? State, bool IsWarning) ToProblem(
        ComponentHealth component,
        List<AlertCondition> previous
    )
    {
        var state = new ComponentState(component.Name, component.State)
        {
            Devices = component.Devices,
            FailedIds = component.FailedIds,
            Cause = component.Cause,
            Advice = component.Steps.Count == 0 ? null : RepairStep.Format(component.Steps),
        };
        var earlier = previous.Find(condition =>
            FailingItems.ListNames(condition.Kind, condition.Facts).Contains(state.Id)
        );
        var known = earlier?.GetFacts<ComponentFacts>()?.Components.FirstOrDefault(c => c.Id == state.Id);
        var lacksDetails =
            component is { HasProblem: true, Cause: null }
            && known?.State.StartsWith(state.State, StringComparison.Ordinal) is true;
        return component.IsUnknown || lacksDetails
            ? (known, earlier?.Severity is AlertSeverity.Warning)
            : (component.HasProblem ? state : null, component.IsWarning);
    }
}
