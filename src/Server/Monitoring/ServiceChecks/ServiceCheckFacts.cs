using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.ServiceChecks;

/// <summary>The checks that an alert of a guest is about.</summary>
internal sealed record ServiceCheckFacts(IReadOnlyList<ServiceCheckProblem> Checks) : IAlertFacts<ServiceCheckFacts>
{
    public static ServiceCheckFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        new([.. evidence.Select(item => new ServiceCheckProblem(item.Label, item.Value, item.At))]);
}

internal sealed record ServiceCheckProblem(string Name, string Problem, DateTimeOffset? CheckedAt);
