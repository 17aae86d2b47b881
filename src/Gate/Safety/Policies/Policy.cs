using System.Globalization;
using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>
/// The safety rules that administrators set at run time. Its protections add to those in the configuration, and its
/// limits replace the configured ones.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record Policy
{
    private const int MaxRules = 200;
    private const int MaxTextLength = 100;

    public required IReadOnlyList<TargetRule> Protected { get; init; }

    /// <summary>Targets under the two-person rule: the user who requests a call cannot approve it.</summary>
    public required IReadOnlyList<TargetRule> TwoPersons { get; init; }

    /// <summary>Maximum writes per hour for each model, API key or MCP client on one cluster.</summary>
    public required int WritesPerHour { get; init; }

    /// <summary>Maximum writes per hour by all runbooks for one incident.</summary>
    public required int WritesPerIncident { get; init; }

    /// <summary>Maximum approval requests per minute for each user or API key, on all channels together.</summary>
    public required int RequestsPerMinute { get; init; }

    /// <summary>Minutes until an approval request expires.</summary>
    public required int ApprovalMinutes { get; init; }

    internal static Policy FromOptions(SafetyOptions configured) =>
        new()
        {
            Protected = [],
            TwoPersons = [],
            WritesPerHour = configured.WritesPerHour,
            WritesPerIncident = configured.WritesPerIncident,
            RequestsPerMinute = configured.RequestsPerMinute,
            ApprovalMinutes = (int)Math.Ceiling(configured.ApprovalLives.TotalMinutes),
        };

    internal SafetyOptions ApplyTo(SafetyOptions configured) =>
        configured with
        {
            Protected = [.. configured.Protected, .. Protected],
            TwoPersons = [.. configured.TwoPersons, .. TwoPersons],
            WritesPerHour = WritesPerHour,
            WritesPerIncident = WritesPerIncident,
            RequestsPerMinute = RequestsPerMinute,
            ApprovalLives = TimeSpan.FromMinutes(ApprovalMinutes),
        };

    /// <summary>Returns the refusal, or null if the policy is valid.</summary>
    internal Verdict? Validate() =>
        this switch
        {
            { WritesPerHour: < 1 or > 10_000 } => RefuseField("writesPerHour", "must be 1 to 10000."),
            { WritesPerIncident: < 1 or > 100 } => RefuseField("writesPerIncident", "must be 1 to 100."),
            { RequestsPerMinute: < 1 or > 1_000 } => RefuseField("requestsPerMinute", "must be 1 to 1000."),
            { ApprovalMinutes: < 1 or > 60 } => RefuseField("approvalMinutes", "must be 1 to 60."),
            { Protected: null or { Count: > MaxRules } } => RefuseField(
                "protected",
                $"can have at most {MaxRules} rules."
            ),
            { TwoPersons: null or { Count: > MaxRules } } => RefuseField(
                "twoPersons",
                $"can have at most {MaxRules} rules."
            ),
            _ => Protected
                .Concat(TwoPersons)
                .Select(Validate)
                .OfType<string>()
                .Select(error => new Verdict(VerdictCode.DenyArgs, error))
                .FirstOrDefault(),
        };

    private static Verdict RefuseField(string name, string requirement) =>
        new(VerdictCode.DenyArgs, $"{name} {requirement}") { Argument = name };

    private static string? Validate(TargetRule? rule)
    {
        if (rule is not { Kind: Kind.Guest or Kind.Node or Kind.Storage })
        {
            return "The kind of a rule must be guest, node or storage.";
        }

        if ((rule.Id ?? rule.Name ?? rule.Tag ?? rule.Pool) is null)
        {
            return "A rule must specify at least one of id, name, tag and pool.";
        }

        if (rule.Kind != Kind.Guest && (rule.Tag ?? rule.Pool) is not null)
        {
            return "Only guest rules can specify a tag or a pool.";
        }

        if (rule is { Kind: Kind.Guest, Id: { } id } && !IsVmId(id))
        {
            return "The id of a guest must be a VMID from 100 to 999999999.";
        }

        string?[] fields = [rule.Cluster, rule.Id, rule.Name, rule.Tag, rule.Pool, rule.Why];
        return fields.Any(IsInvalidText)
            ? $"Each text field of a rule must be 1 to {MaxTextLength} characters long, without control characters."
            : null;
    }

    private static bool IsVmId(string id) =>
        long.TryParse(id, NumberStyles.None, null, out var number) && VmId.TryCreate(number, out _) && id[0] != '0';

    private static bool IsInvalidText(string? text) =>
        text is not null && (text.Length is 0 or > MaxTextLength || text.Any(char.IsControl));
}

/// <summary>The active policy, with the user who set it and when.</summary>
public sealed record PolicyState(Policy Policy, string By, DateTimeOffset At, string Version);
