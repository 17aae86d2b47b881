using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Validates the name, VMID and tags of a guest.</summary>
internal static partial class GuestIdentityRules
{
    /// <exception cref="WrongStateException">The name is not a valid guest name.</exception>
    public static void ValidateName(string name)
    {
        if (!IsValidName(name))
        {
            throw new WrongStateException(
                "A guest name must have at most 63 letters, digits, dots and dashes, and must start and end "
                    + "with a letter or digit.",
                "name"
            );
        }
    }

    public static bool IsValidName(string name) => HostNamePattern().IsMatch(name);

    /// <summary>Returns a guest that has the name, among those that the caller can see.</summary>
    public static GuestView? FindNamed(LiveCluster cluster, string name) =>
        cluster.Current.View.Guests.FirstOrDefault(guest =>
            !guest.Missing && guest.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>A job for all guests or for a pool prunes a new guest's VMID without any further plan.</summary>
    public static IReadOnlyList<PlanWarning> WarnOfEarlierBackups(LiveCluster cluster, VmId? vmid)
    {
        if (vmid is not { } id || !cluster.Ledger.MayHaveBackups(id.Value))
        {
            return [];
        }

        var text =
            $"An earlier guest had the ID {PlanText.FormatNumber(id.Value)}. Backups of the new guest can prune that "
            + "guest's backups, including its last one. Protect that backup first, or choose another VMID.";
        return [new PlanWarning(text)];
    }

    /// <exception cref="WrongStateException">The VMID is in use.</exception>
    public static void RequireFreeVmid(LiveCluster cluster, VmId? vmid)
    {
        if (vmid is { } requested && cluster.Current.Guest(requested.Value) is { Missing: false } existing)
        {
            throw new WrongStateException(
                $"VMID {requested} is in use by {existing.Name} on {existing.Node}, and guests are never overwritten. "
                    + $"Specify a free VMID, or omit it.",
                "new_vmid"
            );
        }
    }

    /// <exception cref="WrongStateException">A tag is invalid.</exception>
    public static void ValidateTags(IEnumerable<string> tags)
    {
        if (tags.FirstOrDefault(t => !TagPattern().IsMatch(t)) is { } invalid)
        {
            throw new WrongStateException(
                $"'{invalid}' is not a valid tag. Use up to 64 letters, digits and underscores; - + . "
                    + $"are allowed after the first character.",
                "tags"
            );
        }
    }

    [GeneratedRegex(@"\A[a-zA-Z0-9](?:[a-zA-Z0-9.\-]{0,61}[a-zA-Z0-9])?\z")]
    private static partial Regex HostNamePattern();

    [GeneratedRegex(@"\A[a-zA-Z0-9_][a-zA-Z0-9_\-+.]{0,63}\z")]
    private static partial Regex TagPattern();
}
