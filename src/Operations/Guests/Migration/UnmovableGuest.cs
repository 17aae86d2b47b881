using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A guest that cannot migrate, and why.</summary>
internal sealed record UnmovableGuest(GuestView Guest, string Reason, CauseCode? Cause = null)
{
    /// <summary>The reason in the wording for several guests.</summary>
    public string PluralReason { get; init; } = Reason;

    public static string Describe(IEnumerable<UnmovableGuest> guests) =>
        string.Join(' ', guests.Select(u => $"{u.Guest.DisplayName} cannot migrate. {u.Reason}"));

    public UnmovableGuest Append(string sentence) =>
        this with
        {
            Reason = $"{Reason} {sentence}",
            PluralReason = $"{PluralReason} {sentence}",
        };

    /// <summary>Warns that the guest is down while its node reboots.</summary>
    public PlanWarning DescribeShutdown(TimeSpan downtime) =>
        Describe($"will shut down with {Guest.Node} for about {TransferTime.Format(downtime)}") with
        {
            IsDowntime = true,
        };

    /// <summary>Returns a warning whose consequence follows one or several names, such as "will stay on pve1".</summary>
    public PlanWarning Describe(string consequence)
    {
        var name = Guest.DisplayName;
        var namesGuest = PluralReason.Contains(name, StringComparison.Ordinal);
        return new($"{name} {consequence}. {Reason}")
        {
            Cause = Cause,
            About = name,
            Plural = namesGuest ? null : $"{{0}} {consequence}. {PluralReason}",
        };
    }
}
