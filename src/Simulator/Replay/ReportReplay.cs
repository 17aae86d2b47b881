using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Api;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Simulator.Replay;

/// <summary>Answers API requests with the responses of a report. Only the uptimes change.</summary>
internal sealed class ReportReplay(IReadOnlyList<RecordedResponse> responses, TimeProvider time)
{
    /// <summary>Parameters that select different data. Other parameters filter the recorded rows, or are ignored.</summary>
    private static readonly string[] Selectors = ["timeframe", "cf", "disk"];

    /// <summary>A response that was recorded with one of these filters answers only the same filter.</summary>
    private static readonly string[] Filters = ["content", "type"];

    private readonly long startedAt = time.GetTimestamp();
    private readonly ILookup<string, RecordedResponse> byPath = responses.ToLookup(r => r.Path, StringComparer.Ordinal);

    /// <summary>Raised with the path of each request that the report cannot answer.</summary>
    public event Action<string>? Unrecorded;

    /// <summary>The recorded Proxmox VE version, if there is one.</summary>
    public string? Version =>
        byPath["/version"]
            .Select(response => GetField(response.Data, "version"))
            .FirstOrDefault(text => text.Length > 0);

    public PveResponse Respond(string method, RequestTarget target)
    {
        if (!HttpMethods.IsGet(method))
        {
            return Error(403, "a replayed report is read-only");
        }

        var query = QueryHelpers.ParseQuery(target.Query).ToDictionary(p => p.Key, p => p.Value.ToString());
        var recorded = byPath[target.ToString()]
            .Where(response => Matches(response, query))
            .MaxBy(response => Filters.Any(response.Query.ContainsKey));
        if (recorded is null)
        {
            Unrecorded?.Invoke(target.ToString());
        }

        return recorded switch
        {
            // Not 501: clients take that to mean that the cluster does not have the feature.
            null => Error(500, $"the report has no response for GET {target}"),
            { Error: null, Data.ValueKind: JsonValueKind.Array } => FilterRows(target, recorded.Data, query),
            { Error: null } => PveResponse.Data(recorded.Data.WriteTo),
            { Status: < 300 } => PveResponse.Text(200, "the recorded response was not valid JSON"),
            { Error: { } error } => Error(recorded.Status ?? 595, error),
        };
    }

    private static PveResponse Error(int status, string reason) =>
        PveResponse.From(new PveException(status, reason), false);

    private static bool Matches(RecordedResponse response, Dictionary<string, string> query) =>
        Selectors.All(name => response.Query.GetValueOrDefault(name) == query.GetValueOrDefault(name))
        && Filters.All(name =>
            !response.Query.TryGetValue(name, out var value) || value == query.GetValueOrDefault(name)
        );

    private PveResponse FilterRows(RequestTarget target, JsonElement data, Dictionary<string, string> query)
    {
        var isTaskList = target.Path is ["nodes", _, "tasks"];
        var rows = data.EnumerateArray()
            .Where(row => query.All(parameter => MatchesFilter(row, parameter.Key, parameter.Value, isTaskList)))
            .ToList();
        var start = (int)Math.Clamp(ParseNumber(query.GetValueOrDefault("start")), 0, rows.Count);
        var limit = (int)Math.Clamp(ParseNumber(query.GetValueOrDefault("limit")), 0, rows.Count);
        return PveResponse.Data(json =>
        {
            json.WriteStartArray();
            foreach (var row in rows.Skip(start).Take(limit == 0 ? rows.Count : limit))
            {
                WriteRow(row, json);
            }

            json.WriteEndArray();
            if (query.ContainsKey("limit"))
            {
                json.WriteNumber("total"u8, rows.Count);
            }
        });
    }

    /// <summary>An uptime that stands still would look like a stalled pvestatd.</summary>
    private void WriteRow(JsonElement row, Utf8JsonWriter json)
    {
        var uptime = ParseNumber(GetField(row, "uptime"));
        if (uptime <= 0)
        {
            row.WriteTo(json);
            return;
        }

        json.WriteStartObject();
        foreach (var field in row.EnumerateObject().Where(field => !field.NameEquals("uptime")))
        {
            field.WriteTo(json);
        }

        json.WriteNumber("uptime"u8, uptime + (long)time.GetElapsedTime(startedAt).TotalSeconds);
        json.WriteEndObject();
    }

    private static bool MatchesFilter(JsonElement row, string name, string value, bool isTaskList) =>
        name switch
        {
            "vmid" => GetField(row, isTaskList ? "id" : "vmid") == value,
            "content" => GetField(row, "content").Split(',').Contains(value),
            "type" when value == "vm" => GetField(row, "type") is "qemu" or "lxc",
            "type" when value == "any_bridge" => GetField(row, "type") is "bridge" or "OVSBridge" or "vnet",
            "type" or "typefilter" => GetField(row, "type") == value,
            "errors" when value == "1" => GetField(row, "status") is not ("" or "OK" or "RUNNING"),
            "source" when value == "archive" => GetField(row, "endtime").Length > 0,
            "since" => ParseNumber(GetField(row, "starttime")) >= ParseNumber(value),
            "until" => ParseNumber(GetField(row, "starttime")) <= ParseNumber(value),
            _ => true,
        };

    private static long ParseNumber(string? text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var n) ? n : 0;

    private static string GetField(JsonElement row, string name) =>
        row.ValueKind is JsonValueKind.Object && row.TryGetProperty(name, out var value) ? value.ToString() : "";
}
