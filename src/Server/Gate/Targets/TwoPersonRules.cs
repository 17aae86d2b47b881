using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Gate.Targets;

/// <summary>
/// Predicts whether the two-person rule applies to a previewed plan, without a call to Proxmox. The gate reports that only
/// on a real request, and a preview names its targets only by label: <c>db (102) in lab</c> or
/// <c>node pve1 of lab</c>. Stored plans may also have the forms <c>guest 102 (db) in lab</c> and
/// <c>guest 102 of lab (db)</c>.
/// </summary>
internal sealed partial class TwoPersonRules(SafetyKernel kernel, TargetStateProvider targets)
{
    public bool AppliesTo(ShownPlan plan)
    {
        TargetRule[] rules = [.. kernel.Options.TwoPersons, .. kernel.Policy.Current.TwoPersons];
        return rules.Length > 0
            && plan.Targets.SelectMany(GetAffectedLabels)
                .Select(Resolve)
                .OfType<TargetState>()
                .Any(state => rules.Any(rule => rule.Fits(state)));
    }

    /// <summary>Interrupting a node or storage also affects its guests.</summary>
    private static IEnumerable<string> GetAffectedLabels(ShownTarget target) =>
        target.Holds.Where(_ => target.Effect >= Effect.Interrupts).Prepend(target.Text);

    private TargetState? Resolve(string label)
    {
        var guestMatch = GuestPattern().Match(label);
        var match = guestMatch.Success ? guestMatch : LabelPattern().Match(label);
        if (!match.Success)
        {
            return null;
        }

        var kind = guestMatch.Success ? Kind.Guest : Enum.Parse<Kind>(match.Groups["kind"].Value, ignoreCase: true);
        var id = match.Groups["id"].Value;
        var cluster = match.Groups["cluster"].Value;
        if (kind is Kind.Guest && targets.FindGuest(cluster, int.Parse(id, CultureInfo.InvariantCulture)) is { } guest)
        {
            return guest;
        }

        return new TargetState
        {
            Target = new Target(cluster, kind, id),
            Name = match.Groups["name"].Success ? match.Groups["name"].Value : id,
            Fingerprint = "",
        };
    }

    [GeneratedRegex(
        @"^(?<kind>guest|node|service|storage|volume) (?<id>.+?)"
            + @"(?: \((?<name>.*)\) in (?<cluster>\S+)| of (?<cluster>\S+)(?: \((?<name>.*)\))?)$",
        RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex LabelPattern();

    [GeneratedRegex(
        @"^(?!(?:guest|node|service|storage|volume) [^(])(?<name>.+) \((?<id>[0-9]{1,9})\) in (?<cluster>\S+)$",
        RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex GuestPattern();
}
