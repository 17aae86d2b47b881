namespace Jarvis.Server.Tests.Access;

/// <summary>The expected treatment of scoped callers, from <c>scope-coverage.tsv</c>.</summary>
internal static class ScopeCoverage
{
    public const string Any = "any";

    /// <summary>Returns the rows of a kind, after checking that they match the server's names and declarations.</summary>
    public static Dictionary<string, string> Require(string kind, IEnumerable<(string Name, string Scopes)> declared)
    {
        using var reader = new StreamReader(
            typeof(ScopeCoverage).Assembly.GetManifestResourceStream("scope-coverage.tsv")!
        );
        var rows = reader.ReadToEnd().Split('\n').Where(row => row.StartsWith($"{kind}\t", StringComparison.Ordinal));
        var expected = rows.Select(row => row.TrimEnd()).ToList();
        var actual = declared.Select(item => $"{kind}\t{item.Name}\t{item.Scopes}").ToList();
        var differences = actual
            .Except(expected)
            .Select(row => $"missing: {row}")
            .Concat(expected.Except(actual).Select(row => $"outdated: {row}"))
            .ToList();
        Assert.True(
            differences.Count == 0,
            $"Decide how these treat scoped callers, and update scope-coverage.tsv:\n{string.Join('\n', differences)}"
        );
        return expected.Select(row => row.Split('\t')).ToDictionary(cells => cells[1], cells => cells[2]);
    }

    public static string Describe(bool allowsPool, bool allowsCluster) =>
        (allowsPool, allowsCluster) switch
        {
            (true, _) => Any,
            (_, true) => "clusters",
            _ => "refused",
        };
}
