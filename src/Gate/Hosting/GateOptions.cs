using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Limits for automated callers, and targets that must never be changed. A guest or node with the tag
/// <c>jarvis-protected</c> is always protected.
/// </summary>
public sealed partial class GateOptions : IValidatableObject
{
    internal const string Section = "Safety";

    /// <summary>
    /// Maximum writes per hour for each model, API key or MCP client on one cluster. A user's direct calls are not
    /// counted.
    /// </summary>
    [Range(1, 10_000)]
    public int WritesPerHour { get; set; } = 30;

    /// <summary>Maximum approval requests per minute for each caller.</summary>
    [Range(1, 1_000)]
    public int RequestsPerMinute { get; set; } = 10;

    /// <summary>Minutes until an approval request expires.</summary>
    [Range(1, 60)]
    public int ApprovalMinutes { get; set; } = 5;

    /// <summary>
    /// Timeout in seconds for planning a call, after which the call is refused. Increase it for hosts on slow
    /// connections.
    /// </summary>
    [Range(1, 120)]
    public int PlanSeconds { get; set; } = 10;

    /// <summary>
    /// Days for which the audit log keeps the arguments and results of read-only calls; 0 keeps them forever. Their rows
    /// stay, and so does the text of all changes, refusals and decisions.
    /// </summary>
    [Range(0, 3650)]
    public int AuditReadTextDays { get; set; }

    /// <summary>Guests that are never stopped, changed or removed, by VMID or exact name.</summary>
    public List<string> ProtectedGuests { get; set; } = [];

    /// <summary>Nodes that are never restarted or changed, by name.</summary>
    public List<string> ProtectedNodes { get; set; } = [];

    /// <summary>Services that are never stopped or restarted on any node, such as docker.</summary>
    public List<string> ProtectedServices { get; set; } = [];

    /// <summary>Pools whose guests are protected.</summary>
    public List<string> ProtectedPools { get; set; } = [];

    /// <summary>Tags whose guests are protected.</summary>
    public List<string> ProtectedTags { get; set; } = [];

    /// <summary>Tags of guests under the two-person rule: the user who requests a call cannot approve it.</summary>
    public List<string> TwoPersonTags { get; set; } = [];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        const string Guests = "VMIDs from 100 to 999999999 or guest names";
        const string Tags = "tags of letters, digits and _ + . -";
        return
        [
            .. Check(nameof(ProtectedGuests), ProtectedGuests, GuestPattern().IsMatch, Guests),
            .. Check(nameof(ProtectedNodes), ProtectedNodes, NodePattern().IsMatch, "node names"),
            .. Check(nameof(ProtectedServices), ProtectedServices, IsService, "systemd unit names"),
            .. Check(nameof(ProtectedPools), ProtectedPools, PoolPattern().IsMatch, "pool names"),
            .. Check(nameof(ProtectedTags), ProtectedTags, TagPattern().IsMatch, Tags),
            .. Check(nameof(TwoPersonTags), TwoPersonTags, TagPattern().IsMatch, Tags),
        ];
    }

    private static IEnumerable<ValidationResult> Check(
        string name,
        List<string> values,
        Func<string, bool> isValid,
        string expected
    ) =>
        from value in values
        where !isValid(value)
        select new ValidationResult($"'{value}' is invalid: expected {expected}, separated by commas.", [name]);

    private static bool IsService(string name) => ServiceUnit.TryParse(name, out _);

    // Digits alone are always read as a VMID.
    [GeneratedRegex(@"\A(?:[1-9][0-9]{2,8}|(?![0-9]+\z)\w[\w.-]*)\z")]
    private static partial Regex GuestPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9.-]*\z")]
    private static partial Regex NodePattern();

    [GeneratedRegex(@"\A[A-Za-z0-9._-]+(?:/[A-Za-z0-9._-]+)*\z")]
    private static partial Regex PoolPattern();

    [GeneratedRegex(@"\A\w[\w+.-]*\z")]
    private static partial Regex TagPattern();
}
