using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// The part of schema version 9 that needs code: it recovers facts from the texts that were stored in their place. Audit
/// rows cannot be edited, so their facts go to <c>payload_supplements</c>.
/// </summary>
internal static partial class FactsMigration
{
    public const int Version = 9;

    private const string Interruption = "The server ended while it ran.";

    [GeneratedRegex(@"(?<actor>\S+) cancelled it\b")]
    private static partial Regex Cancellation { get; }

    public static void Run(StatementCache sql)
    {
        MigrateApprovals(sql);
        MigrateTaints(sql);
        SupplementTargets(sql);
        SupplementEndings(sql);
    }

    private static void MigrateApprovals(StatementCache sql)
    {
        var rows = sql.Query("SELECT id, plan, why, COALESCE(reason, '') FROM approvals", row =>
            (row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3))
        );
        foreach (var (id, plan, why, reason) in rows)
        {
            try
            {
                sql.Execute("UPDATE approvals SET plan = $1 WHERE id = $0", id, MigratePlan(plan, why, reason));
            }
            catch (JsonException)
            {
                // One damaged request must not keep the database from opening.
            }
        }
    }

    private static string MigratePlan(string text, string why, string reason)
    {
        var json = JsonNode.Parse(text)!;
        json["warningDetails"] ??= JsonSerializer.SerializeToNode(
            ReadTexts(json["warnings"]).ConvertAll(warning => new ShownWarning(warning, WarningSeverity.Warning, null)),
            SafetyJson.Default.IReadOnlyListShownWarning
        );
        json["untrustedSources"] ??= JsonSerializer.SerializeToNode(
            ReadTexts(json["askedAfterReading"]).ConvertAll(SourceTextParser.Read),
            SafetyJson.Default.ListUntrustedSource
        );

        var hasFacts = json["bareReason"] is not null;
        json["bareReason"] ??= "";
        var stored = StoredPlan.Read(json.ToJsonString());
        return (hasFacts ? stored : PlanTextParser.Complete(stored, why, reason)).Serialize();
    }

    /// <summary>The sources were stored as one description per line.</summary>
    private static void MigrateTaints(StatementCache sql)
    {
        var rows = sql.Query("SELECT key, sources FROM taints WHERE NOT json_valid(sources)", row =>
            (row.GetString(0), row.GetString(1))
        );
        foreach (var (key, lines) in rows)
        {
            var sources = lines.Split('\n').Select(SourceTextParser.Read).ToList();
            var json = JsonSerializer.Serialize(sources, SafetyJson.Default.ListUntrustedSource);
            sql.Execute("UPDATE taints SET sources = $1 WHERE key = $0", key, json);
        }
    }

    private static void SupplementTargets(StatementCache sql)
    {
        var rows = sql.Query(
            """
            SELECT seq, json_extract(text, '$.targets') FROM payloads
            WHERE CASE WHEN json_valid(text) THEN
                json_array_length(text, '$.targets') > 0 AND json_type(text, '$.targetDetails') IS NULL END
            """,
            row => (row.GetInt64(0), row.GetString(1))
        );
        foreach (var (seq, labels) in rows)
        {
            var targets = TargetLabelParser.ParseAll(ReadTexts(JsonNode.Parse(labels)));
            var details = JsonSerializer.SerializeToNode(targets, SafetyJson.Default.ListNamedTarget);
            Supplement(sql, seq, new() { [AuditTargets.DetailsField] = details });
        }
    }

    private static void SupplementEndings(StatementCache sql)
    {
        var rows = sql.Query(
            """
            SELECT seq, json_extract(text, '$.text') FROM payloads JOIN audit USING (seq)
            WHERE part = $0 AND CASE WHEN json_valid(text) THEN
                json_type(text, '$.text') = 'text' AND json_type(text, '$.cause') IS NULL END
                AND (text LIKE '% cancelled it%' OR instr(text, $1) > 0)
            """,
            row => (row.GetInt64(0), row.GetString(1)),
            (int)AuditPart.Outcome,
            Interruption
        );
        foreach (var (seq, text) in rows)
        {
            JsonObject fields = [];
            ParseEnding(text).Write(fields);
            Supplement(sql, seq, fields);
        }
    }

    private static RunEnding ParseEnding(string text) =>
        Cancellation.Match(text) is { Success: true } match
            ? new(CauseCode.Cancelled, match.Groups["actor"].Value)
            : new(text == Interruption ? CauseCode.Interrupted : null, null);

    private static void Supplement(StatementCache sql, long seq, JsonObject fields) =>
        sql.Execute(
            "INSERT INTO payload_supplements VALUES ($0, $1) ON CONFLICT DO UPDATE SET fields = json_patch(fields, $1)",
            seq,
            fields.ToJsonString()
        );

    private static List<string> ReadTexts(JsonNode? list) => [.. (list as JsonArray ?? []).Select(item => $"{item}")];
}
