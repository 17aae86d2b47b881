using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The unhealthy disks or pools that the alert of a node is about.</summary>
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

/// <summary>Combines the unhealthy disks or pools of a node into one condition.</summary>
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
        var earlier = previous.FirstOrDefault(condition => condition.Node == node);
        var bad = components
            .Select(component => ToProblem(component, earlier))
            .Where(problem => problem.State is not null)
            .OrderBy(problem => problem.IsWarning)
            .ToList();
        if (bad.Count == 0)
        {
            return [];
        }

        var states = bad.ConvertAll(problem => problem.State!);
        var cause = string.Join(' ', states.Select(state => state.Cause).OfType<string>());
        var advice = string.Join(' ', states.Select(state => state.Advice).OfType<string>().Distinct());
        Evidence?[] explanation =
        [
            cause is "" ? null : Evidence.ForCause(cause),
            advice is "" ? null : Evidence.ForAdvice(advice),
        ];
        return
        [
            new(
                kind,
                ResourceRef.Node(node),
                node,
                node,
                bad.TrueForAll(problem => problem.IsWarning) ? AlertSeverity.Warning : AlertSeverity.Critical,
                $"{node}: {string.Join(", ", states.Select(s => $"{componentType} {s.Name} is unhealthy ({s.State})"))}.",
                [.. states.Select(s => new Evidence(s.Name, s.State)), .. explanation.OfType<Evidence>()]
            )
            {
                Facts = AlertFacts.Write(new ComponentFacts(states)),
                CauseKeys = [.. states.SelectMany(state => state.FailedIds is [_, ..] ids ? ids : [state.Id])],
            },
        ];
    }

    /// <summary>A component that cannot be checked now keeps the problem that it had.</summary>
    private static (ComponentState? State, bool IsWarning) ToProblem(ComponentHealth component, AlertCondition? earlier)
    {
        var state = new ComponentState(component.Name, component.State)
        {
            Devices = component.Devices,
            FailedIds = component.FailedIds,
            Cause = component.Cause,
            Advice = component.Steps.Count == 0 ? null : RepairStep.Format(component.Steps),
        };
        var known = earlier?.GetFacts<ComponentFacts>()?.Components.FirstOrDefault(c => c.Id == state.Id);
        var lacksDetails =
            component is { HasProblem: true, Cause: null }
            && known?.State.StartsWith(state.State, StringComparison.Ordinal) is true;
        return component.IsUnknown || lacksDetails
            ? (known, earlier?.Severity is AlertSeverity.Warning)
            : (component.HasProblem ? state : null, component.IsWarning);
    }
}
