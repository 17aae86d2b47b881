using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Dapper;
using Microsoft.Data.Sqlite;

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

    public static void Run(SqliteConnection connection)
    {
        MigrateApprovals(connection);
        MigrateTaints(connection);
        SupplementTargets(connection);
        SupplementEndings(connection);
    }

    private static void MigrateApprovals(SqliteConnection connection)
    {
        var rows = connection.Query<OldApproval>("SELECT id, plan, why, COALESCE(reason, '') AS reason FROM approvals");
        foreach (var (id, plan, why, reason) in rows)
        {
            try
            {
                var migrated = MigratePlan(plan, why, reason);
                connection.Execute("UPDATE approvals SET plan = @migrated WHERE id = @id", new { id, migrated });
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
    private static void MigrateTaints(SqliteConnection connection)
    {
        var rows = connection.Query<OldTaint>("SELECT key, sources FROM taints WHERE NOT json_valid(sources)");
        foreach (var (key, lines) in rows)
        {
            var sources = lines.Split('\n').Select(SourceTextParser.Read).ToList();
            var json = JsonSerializer.Serialize(sources, SafetyJson.Default.ListUntrustedSource);
            connection.Execute("UPDATE taints SET sources = @Sources WHERE key = @Key", new OldTaint(key, json));
        }
    }

    private static void SupplementTargets(SqliteConnection connection)
    {
        var rows = connection.Query<PayloadField>(
            """
            SELECT seq, json_extract(text, '$.targets') AS value FROM payloads
            WHERE CASE WHEN json_valid(text) THEN
                json_array_length(text, '$.targets') > 0 AND json_type(text, '$.targetDetails') IS NULL END
            """
        );
        foreach (var (seq, labels) in rows)
        {
            var targets = TargetLabelParser.ParseAll(ReadTexts(JsonNode.Parse(labels)));
            var details = JsonSerializer.SerializeToNode(targets, SafetyJson.Default.ListNamedTarget);
            Supplement(connection, seq, new() { [AuditTargets.DetailsField] = details });
        }
    }

    private static void SupplementEndings(SqliteConnection connection)
    {
        var rows = connection.Query<PayloadField>(
            """
            SELECT seq, json_extract(text, '$.text') AS value FROM payloads JOIN audit USING (seq)
            WHERE part = @Outcome AND CASE WHEN json_valid(text) THEN
                json_type(text, '$.text') = 'text' AND json_type(text, '$.cause') IS NULL END
                AND (text LIKE '% cancelled it%' OR instr(text, @Interruption) > 0)
            """,
            new { AuditPart.Outcome, Interruption }
        );
        foreach (var (seq, text) in rows)
        {
            JsonObject fields = [];
            ParseEnding(text).Write(fields);
            Supplement(connection, seq, fields);
        }
    }

    private static RunEnding ParseEnding(string text) =>
        Cancellation.Match(text) is { Success: true } match
            ? new(CauseCode.Cancelled, match.Groups["actor"].Value)
            : new(text == Interruption ? CauseCode.Interrupted : null, null);

    private static void Supplement(SqliteConnection connection, long seq, JsonObject fields) =>
        connection.Execute(
            """
            INSERT INTO payload_supplements VALUES (@seq, @fields)
            ON CONFLICT DO UPDATE SET fields = json_patch(fields, @fields)
            """,
            new { seq, fields = fields.ToJsonString() }
        );

    private static List<string> ReadTexts(JsonNode? list) => [.. (list as JsonArray ?? []).Select(item => $"{item}")];

    internal sealed record OldApproval(string Id, string Plan, string Why, string Reason);

    internal sealed record OldTaint(string Key, string Sources);

    internal sealed record PayloadField(long Seq, string Value);
}
