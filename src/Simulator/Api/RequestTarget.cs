namespace Jarvis.Simulator.Api;

/// <summary>
/// The target of the request line: response format, individually decoded path segments, and the raw query.
/// </summary>
internal sealed record RequestTarget(string Format, IReadOnlyList<string> Path, string Query)
{
    /// <summary>Returns null if the path is not under /api2.</summary>
    public static RequestTarget? Parse(string raw)
    {
        var queryStart = raw.IndexOf('?', StringComparison.Ordinal);
        var path = queryStart < 0 ? raw : raw[..queryStart];
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return segments.Length > 0 && segments[0] == "api2"
            ? new RequestTarget(
                segments.Length > 1 ? segments[1] : "",
                [.. segments.Skip(2).Select(Uri.UnescapeDataString)],
                queryStart < 0 ? "" : raw[(queryStart + 1)..]
            )
            : null;
    }

    public override string ToString() => "/" + string.Join('/', Path);
}
