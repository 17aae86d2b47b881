namespace Jarvis.Monitoring.Problems;

/// <summary>The checks that an alert of a guest is about.</summary>
internal sealed record ServiceCheckFacts(IReadOnlyList<ServiceCheckProblem> Checks);

internal sealed record ServiceCheckProblem(string Name, string Problem, DateTimeOffset? CheckedAt);
