using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

internal sealed record DraftClaim(string Text, string? Source, string? Quote);

internal sealed record DraftFix(string Tool, JsonObject Arguments);

/// <summary>A report as the model wrote it, with limited sizes and not yet verified.</summary>
internal sealed record ReportDraft(
    string? Cause,
    InvestigationConfidence Confidence,
    IReadOnlyList<DraftClaim> Claims,
    string? NextStep,
    IReadOnlyList<DraftFix> Fixes
)
{
    [Limit("Claims in the report of an investigation")]
    private const int MaxClaims = 8;

    [Limit("Fixes that an investigation can suggest")]
    private const int MaxFixes = 3;
    private const int MaxTextLength = 500;
    private const int MaxQuoteLines = 4;

    /// <summary>Reads the JSON object in an answer, ignoring text around it. Returns null if there is no report.</summary>
    public static ReportDraft? Parse(string answer)
    {
        var start = answer.IndexOf('{', StringComparison.Ordinal);
        var end = answer.LastIndexOf('}');
        if (start < 0 || end < start)
        {
            return null;
        }

        try
        {
            var node = JsonNode.Parse(
                answer[start..(end + 1)],
                documentOptions: new() { AllowTrailingCommas = true, AllowDuplicateProperties = false }
            );
            return node is JsonObject report && report.ContainsKey("cause") ? FromJson(report) : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // The second exception reports a string with half of a surrogate pair.
            return null;
        }
    }

    /// <summary>Accepts an answer in prose as a cause without any evidence.</summary>
    public static ReportDraft FromProse(string answer) => new(Clean(answer), InvestigationConfidence.Low, [], null, []);

    private static ReportDraft FromJson(JsonObject report) =>
        new(
            Clean(GetString(report["cause"])),
            GetString(report["confidence"])?.ToUpperInvariant() switch
            {
                "HIGH" => InvestigationConfidence.High,
                "MEDIUM" => InvestigationConfidence.Medium,
                _ => InvestigationConfidence.Low,
            },
            [.. (report["claims"] as JsonArray ?? []).Select(ReadClaim).OfType<DraftClaim>().Take(MaxClaims)],
            Clean(GetString(report["next_step"])),
            [.. (report["fixes"] as JsonArray ?? []).Select(ReadFix).OfType<DraftFix>().Take(MaxFixes)]
        );

    private static DraftClaim? ReadClaim(JsonNode? node)
    {
        var claim = node as JsonObject;
        if (Clean(GetString(claim is null ? node : claim["text"])) is not { } text)
        {
            return null;
        }

        var quotedLines = PlainText
            .Stripped(GetString(claim?["quote"]) ?? "")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Take(MaxQuoteLines)
            .Select(line => string.Concat(line.EnumerateRunes().Take(MaxTextLength)));
        var quote = string.Join('\n', quotedLines);
        return new(text, Clean(GetString(claim?["source"])), quote.Length == 0 ? null : quote);
    }

    private static DraftFix? ReadFix(JsonNode? node) =>
        node is JsonObject fix && Clean(GetString(fix["tool"])) is { } tool
            ? new(tool, fix["arguments"] as JsonObject ?? [])
            : null;

    private static string? GetString(JsonNode? node) =>
        node?.GetValueKind() is JsonValueKind.String ? node.GetValue<string>() : null;

    private static string? Clean(string? text) =>
        PlainText.Stripped(text ?? "").ReplaceLineEndings(" ").Trim() is { Length: > 0 } line
            ? PlainText.Shown(line, MaxTextLength)
            : null;
}
