namespace Jarvis.Server.Cli;

/// <summary>A GET request whose response goes into a report.</summary>
/// <param name="Template">The path, with placeholders such as <c>{node}</c>.</param>
/// <param name="Segments">The real values of the placeholders, in order.</param>
internal sealed record ReportRequest(string Template, params string[] Segments)
{
    public IReadOnlyList<KeyValuePair<string, string>> Query { get; init; } = [];

    public ReportRequest With(string name, string value) =>
        this with
        {
            Query = [.. Query, KeyValuePair.Create(name, value)],
        };
}
