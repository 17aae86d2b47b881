using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Monitoring.Checks;

/// <summary>The unhealthy disks or pools that the alert of a node is about.</summary>
internal sealed record ComponentFacts(IReadOnlyList<ComponentState> Components) : IAlertFacts<ComponentFacts>
{
    public static ComponentFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        new([.. evidence.Select(item => new ComponentState(item.Label, item.Value))]);
}

internal sealed record ComponentState(string Name, string State);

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
            .Select(component => WithEarlierProblem(component, earlier))
            .Where(component => component.HasProblem)
            .ToList();
        if (bad.Count == 0)
        {
            return [];
        }

        var states = bad.ConvertAll(component => new ComponentState(component.Name, component.State));
        return
        [
            new(
                kind,
                ResourceRef.Node(node),
                node,
                node,
                bad.TrueForAll(component => component.IsWarning) ? AlertSeverity.Warning : AlertSeverity.Critical,
                $"{node}: {string.Join(", ", states.Select(s => $"{componentType} {s.Name} is unhealthy ({s.State})"))}.",
                states.ConvertAll(s => new Evidence(s.Name, s.State))
            )
            {
                Facts = AlertFacts.Write(new ComponentFacts(states)),
            },
        ];
    }

    /// <summary>A component that cannot be checked now keeps the problem that it had.</summary>
    private static ComponentHealth WithEarlierProblem(ComponentHealth component, AlertCondition? earlier)
    {
        var known = component.IsUnknown
            ? earlier?.GetFacts<ComponentFacts>()?.Components.FirstOrDefault(c => c.Name == component.Name)
            : null;
        return known is null
            ? component
            : new(known.Name, known.State, true) { IsWarning = earlier!.Severity is AlertSeverity.Warning };
    }
}
