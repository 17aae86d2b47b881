namespace Jarvis.Bench.Reporting;

/// <summary>One measured value. Its unit and description are in the bounds table.</summary>
internal sealed record Figure(string Name, double Value, string Note = "");

/// <summary>A measurement that yields one or more figures.</summary>
internal sealed record Scenario(
    string Name,
    IReadOnlyList<string> Figures,
    Func<Rig, CancellationToken, Task<IReadOnlyList<Figure>>> RunAsync
)
{
    public bool Matches(string filter) =>
        Name == filter
        || Name.StartsWith(filter + ".", StringComparison.Ordinal)
        || Figures.Any(f => f == filter || f.StartsWith(filter + ".", StringComparison.Ordinal));
}
