using System.Text.Json;

namespace Jarvis.Simulator.Replay;

/// <summary>A response from a report. <c>Error</c> is null for a success, and <c>Status</c> for a transport failure.</summary>
internal sealed record RecordedResponse(
    string Path,
    IReadOnlyDictionary<string, string> Query,
    int? Status,
    JsonElement Data,
    string? Error
);

/// <summary>Reads a file that <c>jarvis doctor --report</c> wrote.</summary>
internal static class ReportReader
{
    private const int FormatVersion = 1;

    /// <summary>Leaves room for a report that an editor has indented or saved as UTF-16.</summary>
    private const int MaxMebibytes = 128;

    private static readonly JsonDocumentOptions Lenient = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = 128,
    };

    /// <exception cref="ArgumentException">The file cannot be used. The message names the cause.</exception>
    public static IReadOnlyList<RecordedResponse> Read(string file, int clusterNumber)
    {
        try
        {
            using var document = JsonDocument.Parse(ReadText(file), Lenient);
            return ReadResponses(document.RootElement.Clone(), clusterNumber);
        }
        catch (JsonException e)
        {
            throw new ArgumentException(
                $"cannot replay '{file}': it is not valid JSON at line {e.LineNumber + 1}; "
                    + $"it may be truncated or compressed",
                e
            );
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or InvalidDataException or InvalidOperationException)
        {
            throw new ArgumentException($"cannot replay '{file}': {e.Message}", e);
        }
    }

    private static string ReadText(string file)
    {
        if (!File.Exists(file))
        {
            throw new InvalidDataException(Directory.Exists(file) ? "it is a directory" : "the file does not exist");
        }

        return new FileInfo(file).Length switch
        {
            0 => throw new InvalidDataException("the file is empty"),
            > MaxMebibytes * 1024L * 1024 => throw new InvalidDataException($"it is larger than {MaxMebibytes} MiB"),
            _ => File.ReadAllText(file),
        };
    }

    private static List<RecordedResponse> ReadResponses(JsonElement report, int clusterNumber)
    {
        if (Find(report, "format", JsonValueKind.String)?.GetString() != "jarvis-report")
        {
            throw new InvalidDataException("it is not a report written by 'jarvis doctor --report'");
        }

        var version = Find(report, "version", JsonValueKind.Number);
        if (version?.GetDouble() != FormatVersion)
        {
            throw new InvalidDataException(
                $"its format version is {version?.GetRawText() ?? "missing"}, but this simulator reads "
                    + $"version {FormatVersion}"
            );
        }

        var clusters = Find(report, "clusters", JsonValueKind.Array)?.EnumerateArray().ToList() ?? [];
        if (clusterNumber < 1 || clusterNumber > clusters.Count)
        {
            throw new InvalidDataException(
                $"it has no cluster {clusterNumber}; the number of clusters is {clusters.Count}"
            );
        }

        var responses = Find(clusters[clusterNumber - 1], "responses", JsonValueKind.Array)?.EnumerateArray().ToList();
        if (responses is not { Count: > 0 })
        {
            throw new InvalidDataException($"cluster {clusterNumber} has no responses");
        }

        return [.. responses.Select(ReadResponse)];
    }

    private static RecordedResponse ReadResponse(JsonElement response, int index)
    {
        if (Find(response, "path", JsonValueKind.String)?.GetString() is not ['/', ..] path)
        {
            throw new InvalidDataException($"response {index + 1} has no path");
        }

        var query = new Dictionary<string, string>(StringComparer.Ordinal);
        if (Find(response, "query", JsonValueKind.Object) is { } parameters)
        {
            foreach (var parameter in parameters.EnumerateObject())
            {
                query[parameter.Name] = parameter.Value.ToString();
            }
        }

        int? status = null;
        if (Find(response, "status", JsonValueKind.Number) is { } number)
        {
            status =
                number.TryGetInt32(out var code) && code is >= 200 and <= 599
                    ? code
                    : throw new InvalidDataException($"the status of {path} must be from 200 to 599");
        }

        var error = Find(response, "error", JsonValueKind.String)?.GetString();
        if (!response.TryGetProperty("data", out var data) && error is null)
        {
            throw new InvalidDataException($"the response for {path} has neither data nor an error");
        }

        if (error is "")
        {
            error = Find(response, "failure", JsonValueKind.String)?.GetString() ?? "error";
        }

        return new(path, query, status, data, error);
    }

    private static JsonElement? Find(JsonElement parent, string name, JsonValueKind kind) =>
        parent.ValueKind is JsonValueKind.Object
        && parent.TryGetProperty(name, out var value)
        && value.ValueKind == kind
            ? value
            : null;
}
